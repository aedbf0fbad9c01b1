package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.boot.internal.context.Secrets.Verdict;
import io.github.distributedsupervisor.boot.internal.context.UserFormat.Tag;
import io.github.distributedsupervisor.boot.internal.context.UserShape.Part;
import io.github.distributedsupervisor.internal.bridge.UserHeader;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.FactorGrantedAuthority;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.util.LinkedCaseInsensitiveMap;
import org.springframework.util.ReflectionUtils;

/** Writes the objects of a user field by field. It changes none of them, and throws {@link NoTrueCopy} when it cannot go on. */
final class UserWriter {

    /** With the bytes of the codec, that is below the limit of a context that the application has not listed. */
    private static final int MOST_BYTES = 8_100;

    /** Limits the bytes that stay on this node, and still have their credentials. */
    private static final int MOST_LOCAL_BYTES = 16 * MOST_BYTES;

    private static final Map<String, Integer> KNOWN_TEXTS = IntStream.range(0, UserFormat.KNOWN_TEXTS.size())
            .boxed()
            .collect(Collectors.toMap(UserFormat.KNOWN_TEXTS::get, position -> position));

    private static final Set<Class<?>> INTERFACES = Set.of(Collection.class, List.class, Set.class, Map.class);

    private final UserClasses classes;
    private final Secrets secrets;
    private final boolean surveys;
    private final Map<String, Integer> texts = new HashMap<>();
    private final IdentityHashMap<Object, Integer> objects = new IdentityHashMap<>();
    private final List<Class<?>> shapes = new ArrayList<>();
    private final ByteArrayOutputStream times = new ByteArrayOutputStream(0);
    private byte[] bytes = new byte[512];
    private int size;
    private int depth;

    /** The outermost persistent object that is being written. */
    private @Nullable Object entity;

    private boolean inCredential;

    /**
     * Creates a writer.
     *
     * @param surveys true to write the credentials too, and to add them to the secrets; false to withhold the secrets
     */
    UserWriter(UserClasses classes, Secrets secrets, boolean surveys) {
        this.classes = classes;
        this.secrets = secrets;
        this.surveys = surveys;
    }

    byte[] bytes() {
        return UserHeader.valueOf(times.toByteArray(), Arrays.copyOf(bytes, size));
    }

    /** The classes of the objects that were written. */
    List<Class<?>> shapes() {
        return shapes;
    }

    void number(int number) {
        if (size + 5 > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * bytes.length);
        }
        int rest = number;
        for (; rest > 0x7f; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
        if (size + times.size() > (surveys ? MOST_LOCAL_BYTES : MOST_BYTES)) {
            throw new NoTrueCopy("it is larger than 8 KB.");
        }
    }

    /** Writes a text without looking for secrets in it. One that has occurred before takes a byte or two. */
    void text(String text) {
        Integer position = KNOWN_TEXTS.get(text);
        position = position != null ? position : texts.putIfAbsent(text, KNOWN_TEXTS.size() + texts.size());
        number(position == null ? 0 : position + 1);
        if (position == null) {
            number(text.length());
            for (int i = 0; i < text.length(); i++) {
                number(text.charAt(i));
            }
        }
    }

    /** Writes a value that has no field or key, and so no place that could be left empty. */
    void value(@Nullable Object value) {
        if (!surveys && value != null && secrets.of(value, Verdict.PLAIN) != Verdict.PLAIN) {
            refuse(new NoTrueCopy("a password or a token is an element or a key in it."));
        } else {
            judged(value);
        }
    }

    private void judged(@Nullable Object value) {
        if (value == null) {
            tag(Tag.NULL);
        } else if (value instanceof String text) {
            tag(Tag.TEXT);
            text(surveys ? text : secrets.sendable(text));
        } else if (value instanceof Boolean flag) {
            tag(flag ? Tag.TRUE : Tag.FALSE);
        } else if (value instanceof Enum<?> constant) {
            constant(constant.getDeclaringClass(), constant.name());
        } else if (UserFormat.valueKindOf(value.getClass()) >= 0) {
            int kind = UserFormat.valueKindOf(value.getClass());
            tag(Tag.VALUE);
            number(kind);
            text(UserFormat.VALUES.get(kind).textOf(value));
        } else if (objects.containsKey(value)) {
            tag(Tag.REPEATED);
            number(objects.get(value));
        } else {
            if (++depth > UserFormat.DEEPEST) {
                throw new NoTrueCopy("its objects are nested too deeply.");
            }
            composed(value);
            depth--;
        }
    }

    private void composed(Object value) {
        Class<?> type = value.getClass();
        String reason = WithheldParts.reasonOf(value);
        if (reason != null) {
            unavailable(type, reason);
        } else if (value instanceof Optional<?> optional) {
            tag(Tag.OPTIONAL);
            value(optional.orElse(null));
        } else if (type.isArray()) {
            array(value);
        } else if (UserClasses.isPlainContainer(value)) {
            container(value);
        } else if (UserClasses.isOfHibernate(value) && (value instanceof Collection || value instanceof Map)) {
            unavailable(type, "Hibernate has not loaded this collection.");
        } else if (type.isHidden() && value instanceof GrantedAuthority lambda && lambda.getAuthority() != null) {
            object(new SimpleGrantedAuthority(lambda.getAuthority())); // no code can name the class of a lambda
        } else {
            object(value);
        }
    }

    private void array(Object array) {
        int length = Array.getLength(array);
        begin(Tag.ARRAY, array);
        text(array.getClass().getComponentType().getName());
        number(length);
        for (int i = 0; i < length; i++) {
            value(Array.get(array, i));
        }
    }

    private void container(Object value) {
        if ((value instanceof SortedSet<?> set && set.comparator() != null)
                || (value instanceof SortedMap<?, ?> sorted && sorted.comparator() != null)) {
            refuse(new NoTrueCopy("it contains a sorted set or map with a comparator."));
        } else if (value instanceof LinkedCaseInsensitiveMap || value instanceof IdentityHashMap) {
            refuse(new NoTrueCopy(
                    "it contains a " + value.getClass().getName() + ", whose copy would not find the same keys."));
        } else if (value instanceof Map<?, ?> map) {
            map(map);
        } else {
            Object[] elements = ((Collection<?>) value).toArray();
            if (value instanceof EnumSet<?> constants) {
                Enum<?> any = (constants.isEmpty() ? EnumSet.complementOf(constants) : constants)
                        .iterator()
                        .next();
                begin(Tag.ENUM_SET, value);
                text(any.getDeclaringClass().getName());
            } else {
                begin(Tag.COLLECTION, value);
                number(UserFormat.containerKindOf(value.getClass()));
            }
            number(elements.length);
            for (Object element : elements) {
                value(element);
            }
        }
    }

    private void map(Map<?, ?> map) {
        List<@Nullable Object> withheld = new ArrayList<>(WithheldParts.keysOf(map));
        List<@Nullable Object> kept = new ArrayList<>();
        map.forEach((key, value) -> {
            if (surveys || value == null || secrets.of(value, ofKey(key)) == Verdict.PLAIN) {
                kept.add(key);
                kept.add(value);
            } else {
                requireNoEntity();
                withheld.add(key);
            }
        });
        begin(Tag.MAP, map);
        number(UserFormat.containerKindOf(map.getClass()));
        number(withheld.size());
        withheld.forEach(this::key);
        number(kept.size() / 2);
        for (int i = 0; i < kept.size(); i += 2) {
            key(kept.get(i));
            judged(kept.get(i + 1));
        }
    }

    private static Verdict ofKey(@Nullable Object key) {
        return (key instanceof String || key instanceof Enum) && Credentials.isNamedBy(key.toString())
                ? Verdict.DOUBTFUL
                : Verdict.PLAIN;
    }

    /** The key "password" is no secret, also for a user of a test whose password it is. */
    private void key(@Nullable Object key) {
        if (key instanceof String text && KNOWN_TEXTS.containsKey(text)) {
            judged(key);
        } else {
            value(key);
        }
    }

    private void object(Object value) {
        Class<?> type = value.getClass();
        if (!UserClasses.isOfJdk(type) && !classes.allows(type)) {
            refuse(UserClasses.refusalOf(type));
            return;
        }
        UserShape shape = UserShape.of(type);
        if (shape.problem() != null) {
            refuse(new NoTrueCopy(shape.problem()));
            return;
        }
        for (Field constant : shape.constants()) {
            if (ReflectionUtils.getField(constant, null) == value) {
                constant(type, constant.getName());
                return;
            }
        }
        begin(Tag.OBJECT, value);
        int position = shapes.indexOf(type);
        number(position + 1);
        if (position < 0) {
            shapes.add(type);
            text(type.getName());
            number(shape.parts().size());
            shape.parts().forEach(part -> text(part.name()));
            if (!UserClasses.isOfSpring(type)) {
                text(classes.descriptionOf(type));
            }
        }
        if (surveys) {
            secrets.add(Secrets.declaredBy(value));
        }
        Object outer = entity;
        entity = outer == null && shape.persistent() ? value : outer;
        for (Part part : shape.parts()) {
            field(value, part);
        }
        entity = outer;
    }

    private void field(Object owner, Part part) {
        Object content = part.in(owner);
        if (content == null || (part.field().getName().equals("details") && part.isOfSpring())) {
            tag(Tag.NULL); // the details describe the request, and have the id of its session
        } else if (part.field().getName().equals("keyHash") && part.isOfSpring()) {
            judged(0); // the hash of a secret of the application
        } else if (owner instanceof FactorGrantedAuthority && content instanceof Instant time) {
            tag(Tag.LOGIN_TIME);
            times.writeBytes(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                    .putLong(time.getEpochSecond())
                    .putInt(time.getNano())
                    .array());
        } else if ((part.field().getType().isPrimitive() && (part.byName() == Verdict.PLAIN || isZero(content)))
                || owner instanceof SimpleGrantedAuthority
                || owner instanceof FactorGrantedAuthority) {
            judged(content);
        } else if (surveys) {
            survey(part, content);
        } else if (content instanceof String && content.equals(Secrets.tokenValueOf(owner))) {
            requireNoEntity();
            judged(UserFormat.NO_CREDENTIAL);
        } else if (isSentPrincipal(owner, part, content)) {
            judged(content);
        } else {
            Verdict verdict = secrets.of(content, part.byName());
            if (verdict == Verdict.PLAIN || WithheldParts.reasonOf(content) != null) {
                judged(content);
            } else {
                withhold(part, content, verdict);
            }
        }
    }

    private static boolean isZero(Object content) {
        return content instanceof Number number && number.doubleValue() == 0;
    }

    /** A token whose principal was a key keeps the hash of that key on later hops, in a field that is named like the key. */
    private boolean isSentPrincipal(Object owner, Part part, Object content) {
        return secrets.isSentName(content)
                && !part.isOfSpring()
                && owner instanceof Authentication user
                && secrets.isSentName(user.getPrincipal());
    }

    /** A credential need not be copyable, because it will stay behind. */
    private void survey(Part part, Object content) {
        boolean outer = inCredential;
        if (part.byName() == Verdict.CREDENTIAL && Secrets.textOf(content) != null) {
            secrets.add(content);
        }
        inCredential |= Secrets.textOf(content) == null && secrets.isCredential(content, part.byName());
        judged(content);
        inCredential = outer;
    }

    private void withhold(Part part, Object content, Verdict verdict) {
        requireNoEntity();
        if (INTERFACES.contains(part.field().getType())) {
            unavailable(part.field().getType(), part + " may hold a credential.");
        } else if (verdict == Verdict.DOUBTFUL) {
            refuse(new NoTrueCopy(part + " may hold a credential, as its declaration or its value suggests. If it"
                    + " does, clear it in eraseCredentials() of CredentialsContainer. Otherwise change the field."));
        } else if (content instanceof Optional) {
            judged(Optional.empty());
        } else if (content.getClass().isArray()) {
            judged(Array.newInstance(content.getClass().getComponentType(), 0));
        } else {
            tag(Tag.WITHHELD);
        }
    }

    private void requireNoEntity() {
        if (entity != null) {
            throw entityWithCredential(entity.getClass());
        }
    }

    static NoTrueCopy entityWithCredential(Class<?> type) {
        return new NoTrueCopy(type.getName() + " is an entity of the database with a password or a token, which saving"
                + " a copy would erase. Give the principal the id and the values of the entity instead.");
    }

    private void unavailable(Class<?> type, String reason) {
        tag(Tag.UNAVAILABLE);
        number(UserFormat.containerKindOf(type));
        text(reason);
    }

    private void constant(Class<?> type, String name) {
        tag(Tag.CONSTANT);
        text(type.getName());
        text(name);
    }

    private void refuse(NoTrueCopy refusal) {
        if (!inCredential) {
            throw refusal;
        }
        tag(Tag.NULL);
    }

    private void begin(Tag tag, Object value) {
        objects.put(value, objects.size());
        tag(tag);
    }

    @SuppressWarnings("EnumOrdinal") // the order of the tags is part of the format
    private void tag(Tag tag) {
        number(tag.ordinal());
    }
}
