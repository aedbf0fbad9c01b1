package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.boot.internal.context.UserShape.Part;
import io.github.distributedsupervisor.internal.bridge.ApplicationClasses;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.CredentialsContainer;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.util.StringUtils;

/**
 * Turns an {@code Authentication} into bytes without credentials, and back. The bytes have the format's number, the user's class
 * and superclasses, what a true copy must show, the reason why there is none, the authorities, and the user. So a receiver that
 * fails at the user still knows all that comes before.
 */
final class UserCopies {

    private static final int FORMAT = 1;

    /** The copy must have the name that was sent. */
    private static final int SAME_NAME = 1;

    /** The copy must have a principal. */
    private static final int WITH_PRINCIPAL = 2;

    /** A user as it was read, and whether one of its classes differs from that of the sender. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Arrival(Authentication user, byte[] bytes, boolean ofOtherVersion) {}

    private final UserClasses classes;

    UserCopies(ApplicationClasses application) {
        this.classes = new UserClasses(application);
    }

    /** Throws an exception if no true copy is possible. */
    byte[] write(Authentication user) {
        Secrets secrets = secretsOf(user);
        Authentication erased = (Authentication) erased(user, secrets);
        UserWriter writer = begin(user, secrets, "");
        writer.value(authoritiesOf(erased));
        writer.value(erased);
        requireNoPassword(writer, secrets);
        return writer.bytes();
    }

    /** Tells the receiver why it gets no copy. The authorities keep their classes if they can. */
    byte[] writeRefusal(Authentication user, String reason) {
        Secrets secrets = secretsOf(user);
        try {
            secrets.add(user.getPrincipal() == null ? null : Secrets.declaredBy(user.getPrincipal()));
            UserWriter writer = begin(user, secrets, reason);
            writer.value(erased(authoritiesOf(user), secrets));
            return writer.bytes();
        } catch (RuntimeException | LinkageError e) {
            UserWriter writer = begin(user, secrets, reason);
            writer.value(null);
            return writer.bytes();
        }
    }

    /**
     * Returns the true copy, or else a user whose principal throws.
     *
     * @param described the user that the other contexts of the message describe
     */
    Arrival read(byte[] bytes, Authentication described) {
        List<String> types = new ArrayList<>();
        List<GrantedAuthority> authorities = authoritiesOf(described);
        String reason;
        try {
            UserReader reader = new UserReader(classes, bytes);
            int expected = readHead(reader, types);
            reason = reader.text();
            if (reader.whole() instanceof List<?> sent) {
                authorities = sent.stream().map(GrantedAuthority.class::cast).toList();
            }
            if (reason.isEmpty()) {
                Authentication copy = (Authentication) Objects.requireNonNull(reader.whole());
                return new Arrival(checked(copy, described, expected), bytes, reader.hasConverted());
            }
        } catch (RuntimeException | LinkageError e) {
            reason = NoTrueCopy.reasonOf(e);
        }
        return new Arrival(
                new UnavailableUser(described, authorities, reason, bytes).as(presentAmong(types)), bytes, false);
    }

    private static Secrets secretsOf(Authentication user) {
        Secrets secrets = new Secrets(Objects.toString(user.getName(), ""), SecurityPropagator.sentNameOf(user));
        secrets.add(Secrets.declaredBy(user));
        return secrets;
    }

    private static List<GrantedAuthority> authoritiesOf(Authentication user) {
        Collection<? extends GrantedAuthority> authorities = user.getAuthorities();
        return authorities == null ? new ArrayList<>() : new ArrayList<>(authorities);
    }

    private UserWriter begin(Authentication user, Secrets secrets, String reason) {
        UserWriter writer = new UserWriter(classes, secrets, false);
        List<String> types = new ArrayList<>();
        Class<?> type = user.getClass();
        for (; Authentication.class.isAssignableFrom(type); type = type.getSuperclass()) {
            if (!type.isAnonymousClass()) {
                types.add(type.getName());
                if (UserClasses.isOfSpring(type)) {
                    break;
                }
            }
        }
        writer.number(FORMAT);
        writer.number(types.size());
        types.forEach(writer::text);
        Object principal = reason.isEmpty() ? user.getPrincipal() : null;
        writer.number(principal == null ? 0 : WITH_PRINCIPAL | (SecurityPropagator.hasName(principal) ? SAME_NAME : 0));
        writer.text(reason);
        return writer;
    }

    /** Adds the names of the user's classes, and returns what a true copy must show. */
    private static int readHead(UserReader reader, List<String> types) {
        if (reader.number() != FORMAT) {
            throw new NoTrueCopy("a newer release of the library has sent it.");
        }
        for (int left = reader.count(); left > 0; left--) {
            types.add(reader.text());
        }
        return reader.number();
    }

    /** Finds the secrets in an object. If the application declares some by erasing them, it does so in the copy that is returned. */
    private Object erased(Object original, Secrets secrets) {
        UserWriter before = survey(original, secrets);
        if (before.shapes().stream().noneMatch(type -> UserShape.of(type).erases())) {
            return original;
        }
        UserReader reader = new UserReader(classes, before.bytes());
        Object copy = Objects.requireNonNull(reader.whole());
        byte[] unerased = survey(copy, secrets).bytes();
        erase(reader.objects(), secrets);
        if (!Arrays.equals(unerased, survey(copy, secrets).bytes())) {
            for (Class<?> type : before.shapes()) {
                if (UserShape.of(type).persistent()) {
                    throw UserWriter.entityWithCredential(type);
                }
            }
        }
        return copy;
    }

    private UserWriter survey(Object value, Secrets secrets) {
        UserWriter writer = new UserWriter(classes, secrets, true);
        writer.value(value);
        return writer;
    }

    /** Each text that vanishes from a field is a secret, also where another field has it. */
    private static void erase(List<Object> objects, Secrets secrets) {
        record Text(Object owner, Part part, String before) {}
        List<Text> texts = new ArrayList<>();
        for (Object owner : objects) {
            if (!UserClasses.isOfJdk(owner.getClass()) && !owner.getClass().isArray()) {
                for (Part part : UserShape.of(owner.getClass()).parts()) {
                    String text = Secrets.textOf(part.in(owner));
                    if (text != null) {
                        texts.add(new Text(owner, part, text));
                    }
                }
            }
        }
        for (Object each : objects) {
            if (each instanceof CredentialsContainer container
                    && UserShape.of(each.getClass()).erases()) {
                container.eraseCredentials();
            }
        }
        for (Text text : texts) {
            if (!text.before().equals(Secrets.textOf(text.part().in(text.owner())))) {
                secrets.add(text.before());
            }
        }
    }

    /** A class of the application may compute its password from fields in which it was not recognized. */
    private void requireNoPassword(UserWriter writer, Secrets secrets) {
        if (secrets.isEmpty() || writer.shapes().stream().allMatch(UserClasses::isOfSpring)) {
            return;
        }
        UserReader reader = new UserReader(classes, writer.bytes());
        readHead(reader, new ArrayList<>());
        reader.text();
        reader.whole();
        reader.whole();
        for (Object copy : reader.objects()) {
            Object declared = Secrets.declaredBy(copy);
            String shown = declared instanceof Number ? declared.toString() : Secrets.textOf(declared);
            boolean isName = copy instanceof Authentication && secrets.isSentName(shown);
            if (secrets.isKnown(shown) && !isName && !isConstantOf(copy.getClass(), shown)) {
                throw new NoTrueCopy("a copy of " + copy.getClass().getName() + " would still know its password. Clear"
                        + " that in eraseCredentials() of CredentialsContainer.");
            }
        }
    }

    private static boolean isConstantOf(Class<?> type, @Nullable String password) {
        return UserFormat.NO_CREDENTIAL.equals(password)
                || Objects.equals(password, Secrets.textOf(Secrets.declaredBy(UserReader.blank(type))));
    }

    private static Authentication checked(Authentication copy, Authentication described, int expected) {
        if (((expected & WITH_PRINCIPAL) != 0 && copy.getPrincipal() == null)
                || ((expected & SAME_NAME) != 0 && !described.getName().equals(Objects.toString(copy.getName(), "")))
                || copy.isAuthenticated() != described.isAuthenticated()
                || (copy.isAuthenticated() && !textsOf(copy).equals(textsOf(described)))) {
            throw new NoTrueCopy("it has another name, principal or authorities without its credentials.");
        }
        return copy;
    }

    private static List<@Nullable String> textsOf(Authentication user) {
        return authoritiesOf(user).stream()
                .<@Nullable String>map(GrantedAuthority::getAuthority)
                .filter(StringUtils::hasText)
                .sorted()
                .toList();
    }

    /** Code on this node cannot ask for a class that it lacks. */
    private Class<?> presentAmong(List<String> types) {
        for (String name : types) {
            Class<?> type = classes.find(name);
            if (type != null && Authentication.class.isAssignableFrom(type)) {
                return type;
            }
        }
        return Authentication.class;
    }
}
