package io.github.distributedsupervisor.boot.internal.context;

import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.AuthenticatedPrincipal;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2Token;
import org.springframework.util.ClassUtils;

/**
 * The credentials of one user. Spring's interfaces declare them, and they are recognized by their values wherever else they occur.
 * The names and forms in {@link Credentials} are the last line of defence.
 */
final class Secrets {

    /** A shorter credential, such as "N/A", may equal another value by chance. */
    private static final int SHORTEST_EQUAL = 4;

    /** A shorter credential may be part of another text by chance. */
    private static final int SHORTEST_PART = 12;

    private static final boolean HAS_TOKENS = ClassUtils.isPresent(
            "org.springframework.security.oauth2.core.OAuth2Token", Secrets.class.getClassLoader());

    /** What a value is. */
    enum Verdict {
        PLAIN,
        /** It must not be stored, but null in its place could be a wrong result. */
        DOUBTFUL,
        CREDENTIAL
    }

    private final Set<String> texts = new HashSet<>();
    private final Set<Object> objects = Collections.newSetFromMap(new IdentityHashMap<>(4));
    private final String name;
    private final String sentName;

    /** The name that is sent is a hash if the user's own shows a credential. */
    Secrets(String name, String sentName) {
        this.name = name;
        this.sentName = sentName;
    }

    static Verdict ofName(String name) {
        if (!Credentials.isNamedBy(name)) {
            return Verdict.PLAIN;
        }
        return Credentials.isNameOfOne(name) ? Verdict.CREDENTIAL : Verdict.DOUBTFUL;
    }

    /** The password, credentials or token that an object declares. */
    static @Nullable Object declaredBy(Object owner) {
        try {
            if (owner instanceof UserDetails details) {
                return details.getPassword();
            }
            return owner instanceof Authentication user ? user.getCredentials() : tokenValueOf(owner);
        } catch (RuntimeException e) {
            return null; // a class without passwords may not support the method
        }
    }

    static @Nullable String tokenValueOf(Object value) {
        return HAS_TOKENS ? Tokens.valueOf(value) : null;
    }

    static @Nullable String textOf(@Nullable Object value) {
        if (value instanceof char[] characters) {
            return new String(characters);
        }
        if (value instanceof byte[] bytes) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
        return value instanceof String || value instanceof URL || value instanceof URI ? value.toString() : null;
    }

    void add(@Nullable Object credential) {
        if (credential == null) {
            return;
        }
        String text = textOf(credential);
        if (text != null) {
            texts.add(text);
        } else if (tokenValueOf(credential) != null) {
            add(tokenValueOf(credential));
        } else {
            objects.add(credential);
            if (credential instanceof Number) {
                texts.add(credential.toString()); // a primitive field has no identity
            }
        }
    }

    boolean isEmpty() {
        return texts.isEmpty();
    }

    boolean isSentName(@Nullable Object value) {
        return sentName.equals(value);
    }

    boolean isKnown(@Nullable String text) {
        return text != null && !text.isEmpty() && texts.contains(text);
    }

    /** Gives the name of the user the form in which it is sent. */
    String sendable(String text) {
        return text.equals(name) ? sentName : text;
    }

    /** Whether an object stays behind as a whole. */
    boolean isCredential(Object value, Verdict byName) {
        return (byName == Verdict.CREDENTIAL || objects.contains(value)) && !isNoSecretItself(value);
    }

    /** Judges the content of a field or an entry, whose name has been judged. */
    Verdict of(Object value, Verdict byName) {
        if (value instanceof String text && text.equals(name)) {
            return byName == Verdict.CREDENTIAL && name.equals(sentName) ? byName : Verdict.PLAIN;
        }
        if (byName == Verdict.PLAIN && !objects.contains(value)) {
            return ofContent(value, 0);
        }
        if (isNoSecretItself(value)) {
            return Verdict.PLAIN;
        }
        return objects.contains(value) || ofContent(value, 0) == Verdict.CREDENTIAL ? Verdict.CREDENTIAL : byName;
    }

    private Verdict ofContent(@Nullable Object value, int depth) {
        String text = textOf(value);
        if (text != null) {
            return ofText(text);
        }
        if (value instanceof Optional<?> optional) {
            return ofContent(optional.orElse(null), depth);
        }
        Collection<?> elements = value instanceof Object[] array
                ? Arrays.asList(array)
                : value instanceof Collection<?> all && UserClasses.isPlainContainer(all) ? all : null;
        if (elements != null && depth < UserFormat.DEEPEST) {
            for (Object element : elements) {
                if (objects.contains(element) || ofContent(element, depth + 1) != Verdict.PLAIN) {
                    return Verdict.DOUBTFUL;
                }
            }
        }
        return Verdict.PLAIN;
    }

    private Verdict ofText(String text) {
        if (text.equals(name)) {
            return Verdict.PLAIN;
        }
        if ((text.length() >= SHORTEST_EQUAL && texts.contains(text)) || Credentials.mayBeIn(text)) {
            return Verdict.CREDENTIAL;
        }
        if (text.length() > SHORTEST_PART) {
            for (String secret : texts) {
                if (secret.length() >= SHORTEST_PART && text.contains(secret)) {
                    return Verdict.DOUBTFUL;
                }
            }
            if (Credentials.occursIn(text)) {
                return Verdict.DOUBTFUL;
            }
        }
        return Verdict.PLAIN;
    }

    /** A flag, a time or an empty value holds no secret. A token or a user is copied without its own. */
    private static boolean isNoSecretItself(Object value) {
        return value instanceof Boolean
                || value instanceof Enum
                || value instanceof Temporal
                || value instanceof TemporalAmount
                || value instanceof Date
                || value instanceof UserDetails
                || value instanceof AuthenticatedPrincipal
                || value instanceof Principal
                || (HAS_TOKENS && Tokens.isTokenOrType(value))
                || "".equals(textOf(value))
                || (value instanceof Optional<?> optional && optional.isEmpty())
                || (UserClasses.isPlainContainer(value)
                        && (value instanceof Map<?, ?> map
                                ? map.isEmpty()
                                : value instanceof Collection<?> all && all.isEmpty()));
    }

    /** Loaded only with spring-security-oauth2-core. */
    private static final class Tokens {

        static @Nullable String valueOf(Object value) {
            return value instanceof OAuth2Token token ? token.getTokenValue() : null;
        }

        static boolean isTokenOrType(Object value) {
            return value instanceof OAuth2Token || value instanceof OAuth2AccessToken.TokenType;
        }
    }
}
