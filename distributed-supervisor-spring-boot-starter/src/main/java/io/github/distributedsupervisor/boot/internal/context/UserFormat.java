package io.github.distributedsupervisor.boot.internal.context;

import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.security.auth.x500.X500Principal;

/**
 * What {@link UserWriter} and {@link UserReader} agree on. Stored events refer to the entries of these tables by their positions. So
 * {@link #KNOWN_TEXTS} never changes, and the other tables grow only at their ends.
 */
final class UserFormat {

    /** Takes the place of a credential where null is refused, as in a token of OAuth 2. */
    static final String NO_CREDENTIAL = "not-propagated";

    static final int DEEPEST = 100;

    /** Begins each value. */
    enum Tag {
        NULL,
        TRUE,
        FALSE,
        TEXT,
        VALUE,
        /** A constant of an enum, or another immutable object in a static field of its class. */
        CONSTANT,
        OBJECT,
        /** An object, array or container that has occurred before. */
        REPEATED,
        ARRAY,
        OPTIONAL,
        COLLECTION,
        ENUM_SET,
        MAP,
        /** The place of a credential. */
        WITHHELD,
        /** A container that has stayed behind. */
        UNAVAILABLE,
        /** The next of the times that precede the user in its header. */
        LOGIN_TIME
    }

    /** An immutable class of the JDK, or one that is used as such. */
    record Value<T>(Class<T> type, Function<T, String> format, Function<String, T> parse) {

        Value(Class<T> type, Function<String, T> parse) {
            this(type, Object::toString, parse);
        }

        String textOf(Object value) {
            return format.apply(type.cast(value));
        }
    }

    /** A class comes before its superclass. */
    @SuppressWarnings("JavaUtilDate") // principals of applications have them
    static final List<Value<?>> VALUES = List.of(
            new Value<>(Integer.class, Integer::valueOf),
            new Value<>(Long.class, Long::valueOf),
            new Value<>(Short.class, Short::valueOf),
            new Value<>(Byte.class, Byte::valueOf),
            new Value<>(Double.class, Double::valueOf),
            new Value<>(Float.class, Float::valueOf),
            new Value<>(Character.class, text -> text.charAt(0)),
            new Value<>(BigDecimal.class, BigDecimal::new),
            new Value<>(BigInteger.class, BigInteger::new),
            new Value<>(UUID.class, UUID::fromString),
            new Value<>(Instant.class, UserFormat::textOf, UserFormat::instantOf),
            new Value<>(LocalDate.class, LocalDate::parse),
            new Value<>(LocalTime.class, LocalTime::parse),
            new Value<>(LocalDateTime.class, LocalDateTime::parse),
            new Value<>(OffsetTime.class, OffsetTime::parse),
            new Value<>(OffsetDateTime.class, OffsetDateTime::parse),
            new Value<>(ZonedDateTime.class, ZonedDateTime::parse),
            new Value<>(Year.class, text -> Year.of(Integer.parseInt(text))),
            new Value<>(YearMonth.class, YearMonth::parse),
            new Value<>(MonthDay.class, MonthDay::parse),
            new Value<>(Duration.class, Duration::parse),
            new Value<>(Period.class, Period::parse),
            new Value<>(ZoneId.class, ZoneId::of),
            new Value<>(TimeZone.class, TimeZone::getID, TimeZone::getTimeZone),
            new Value<>(Timestamp.class, time -> textOf(time.toInstant()), text -> Timestamp.from(instantOf(text))),
            new Value<>(java.sql.Date.class, java.sql.Date::valueOf),
            new Value<>(Date.class, date -> Long.toString(date.getTime()), text -> new Date(Long.parseLong(text))),
            new Value<>(Locale.class, Locale::toLanguageTag, Locale::forLanguageTag),
            new Value<>(Currency.class, Currency::getInstance),
            new Value<>(URI.class, URI::create),
            new Value<>(URL.class, UserFormat::urlOf),
            new Value<>(X500Principal.class, X500Principal::getName, X500Principal::new));

    /** A container arrives as the first entry that it is an instance of. */
    record Container(Class<?> type, Supplier<Object> empty) {}

    @SuppressWarnings("JdkObsolete") // a field may have that type
    static final List<Container> CONTAINERS = List.of(
            new Container(LinkedList.class, LinkedList::new),
            new Container(ArrayDeque.class, ArrayDeque::new),
            new Container(CopyOnWriteArrayList.class, CopyOnWriteArrayList::new),
            new Container(CopyOnWriteArraySet.class, CopyOnWriteArraySet::new),
            new Container(TreeSet.class, TreeSet::new),
            new Container(TreeMap.class, TreeMap::new),
            new Container(ConcurrentHashMap.class, ConcurrentHashMap::new),
            new Container(Set.class, LinkedHashSet::new),
            new Container(List.class, ArrayList::new),
            new Container(Map.class, LinkedHashMap::new),
            new Container(Collection.class, ArrayList::new));

    private static final String SPRING = UserClasses.SPRING_SECURITY;

    /** Names of classes, fields and claims that take one byte, which keeps stored events small. */
    static final List<String> KNOWN_TEXTS = List.of(
            "",
            SPRING + "authentication.UsernamePasswordAuthenticationToken",
            SPRING + "authentication.RememberMeAuthenticationToken",
            SPRING + "core.authority.SimpleGrantedAuthority",
            SPRING + "core.authority.FactorGrantedAuthority",
            SPRING + "core.userdetails.User",
            SPRING + "oauth2.jwt.Jwt",
            SPRING + "oauth2.server.resource.authentication.JwtAuthenticationToken",
            SPRING + "oauth2.server.resource.authentication.JwtAuthenticationConverter$JwtAuthenticatedPrincipal",
            SPRING + "oauth2.server.resource.authentication.BearerTokenAuthentication",
            SPRING + "oauth2.client.authentication.OAuth2AuthenticationToken",
            SPRING + "oauth2.core.oidc.OidcIdToken",
            SPRING + "oauth2.core.oidc.OidcUserInfo",
            SPRING + "oauth2.core.oidc.user.DefaultOidcUser",
            SPRING + "oauth2.core.oidc.user.OidcUserAuthority",
            SPRING + "oauth2.core.user.DefaultOAuth2User",
            SPRING + "oauth2.core.user.OAuth2UserAuthority",
            NO_CREDENTIAL,
            "accountNonExpired",
            "accountNonLocked",
            "attributes",
            "authenticated",
            "authorities",
            "authority",
            "authorizedClientRegistrationId",
            "claims",
            "credentials",
            "credentialsNonExpired",
            "details",
            "email",
            "enabled",
            "expiresAt",
            "headers",
            "idToken",
            "issuedAt",
            "name",
            "nameAttributeKey",
            "password",
            "preferred_username",
            "principal",
            "principalClaimName",
            "role",
            "token",
            "tokenValue",
            "userInfo",
            "userNameAttributeName",
            "username",
            "FACTOR_AUTHORIZATION_CODE",
            "FACTOR_BEARER",
            "FACTOR_PASSWORD");

    private static final ClassValue<Integer> VALUE_KINDS = new ClassValue<>() {
        @Override
        protected Integer computeValue(Class<?> type) {
            return IntStream.range(0, VALUES.size())
                    .filter(i ->
                            UserClasses.isOfJdk(type) && VALUES.get(i).type().isAssignableFrom(type))
                    .findFirst()
                    .orElse(-1);
        }
    };

    private UserFormat() {}

    /** The position in {@link #VALUES}, or -1. */
    static int valueKindOf(Class<?> type) {
        return VALUE_KINDS.get(type);
    }

    /** The position in {@link #CONTAINERS} for a map or a collection. */
    static int containerKindOf(Class<?> type) {
        int kind = 0;
        while (!CONTAINERS.get(kind).type().isAssignableFrom(type)) {
            kind++;
        }
        return kind;
    }

    private static String textOf(Instant time) {
        return time.getEpochSecond() + "." + time.getNano();
    }

    private static Instant instantOf(String text) {
        int dot = text.indexOf('.');
        return Instant.ofEpochSecond(Long.parseLong(text.substring(0, dot)), Long.parseLong(text.substring(dot + 1)));
    }

    private static URL urlOf(String text) {
        try {
            return URI.create(text).toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
