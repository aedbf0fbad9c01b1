package io.github.distributedsupervisor.internal.codec;

import static io.github.distributedsupervisor.internal.codec.JdkForms.a;
import static io.github.distributedsupervisor.internal.codec.JdkForms.add;
import static io.github.distributedsupervisor.internal.codec.JdkForms.inside;
import static io.github.distributedsupervisor.internal.codec.JdkForms.is;
import static io.github.distributedsupervisor.internal.codec.JdkForms.made;
import static io.github.distributedsupervisor.internal.codec.JdkForms.nameBegins;
import static io.github.distributedsupervisor.internal.codec.JdkForms.parts;

import java.math.MathContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.Charset;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.chrono.ChronoLocalDate;
import java.time.chrono.Chronology;
import java.util.AbstractMap;
import java.util.Calendar;
import java.util.Date;
import java.util.DoubleSummaryStatistics;
import java.util.GregorianCalendar;
import java.util.IntSummaryStatistics;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The {@link JdkForm}s of holders of one value, times, locales and addresses. */
@SuppressWarnings({"unchecked", "rawtypes", "NullAway", "JdkObsolete", "JavaUtilDate"}) // parts are untyped
final class ValueForms {

    private ValueForms() {}

    static void addAll() {
        holders();
        values();
    }

    private static void holders() {
        Function<Object, Object[]> entry = value -> parts(((Map.Entry) value).getKey(), ((Map.Entry) value).getValue());
        made(AbstractMap.SimpleEntry.class, entry, parts -> new AbstractMap.SimpleEntry<>(parts[0], parts[1]));
        add("Map.entry", is(Map.entry(1, 1).getClass()), entry, parts -> Map.entry(parts[0], parts[1]), false);
        add(
                "entry",
                nameBegins("java.util.").or(nameBegins("jdk.internal.util.")).and(a(Map.Entry.class)),
                entry,
                parts -> new AbstractMap.SimpleImmutableEntry<>(parts[0], parts[1]),
                false);
        made(Optional.class, value -> parts(value.orElse(null)), parts -> Optional.ofNullable(parts[0]));
        made(AtomicReference.class, value -> parts(value.get()), parts -> new AtomicReference<>(parts[0]));
        made(
                AtomicReferenceArray.class,
                all -> IntStream.range(0, all.length()).mapToObj(all::get).toArray(),
                AtomicReferenceArray::new);
        made(AtomicIntegerArray.class, all -> inside(all, "array"), parts -> new AtomicIntegerArray((int[]) parts[0]));
        made(AtomicLongArray.class, all -> inside(all, "array"), parts -> new AtomicLongArray((long[]) parts[0]));
        made(LongAdder.class, sum -> parts(sum.sum()), parts -> {
            LongAdder sum = new LongAdder();
            sum.add((Long) parts[0]);
            return sum;
        });
        made(DoubleAdder.class, sum -> parts(sum.sum()), parts -> {
            DoubleAdder sum = new DoubleAdder();
            sum.add((Double) parts[0]);
            return sum;
        });
        made(
                IntSummaryStatistics.class,
                all -> parts(all.getCount(), all.getMin(), all.getMax(), all.getSum()),
                p -> new IntSummaryStatistics((Long) p[0], (Integer) p[1], (Integer) p[2], (Long) p[3]));
        made(
                LongSummaryStatistics.class,
                all -> parts(all.getCount(), all.getMin(), all.getMax(), all.getSum()),
                p -> new LongSummaryStatistics((Long) p[0], (Long) p[1], (Long) p[2], (Long) p[3]));
        made(
                DoubleSummaryStatistics.class,
                all -> parts(all.getCount(), all.getMin(), all.getMax(), all.getSum()),
                p -> new DoubleSummaryStatistics((Long) p[0], (Double) p[1], (Double) p[2], (Double) p[3]));
    }

    private static void values() {
        made(
                ZonedDateTime.class,
                time -> parts(time.toLocalDateTime(), time.getOffset(), time.getZone()),
                parts -> ZonedDateTime.ofInstant((LocalDateTime) parts[0], (ZoneOffset) parts[1], (ZoneId) parts[2]));
        made(ZoneId.of("UTC").getClass(), zone -> parts(zone.getId()), parts -> ZoneId.of((String) parts[0]));
        add(
                "ChronoLocalDate",
                nameBegins("java.time.chrono.").and(a(ChronoLocalDate.class)),
                date -> parts(((ChronoLocalDate) date).getChronology(), ((ChronoLocalDate) date).toEpochDay()),
                parts -> ((Chronology) parts[0]).dateEpochDay((Long) parts[1]),
                false);
        text(Chronology.class, Chronology::getId, Chronology::of);
        text(Charset.class, Charset::name, Charset::forName);
        text(MathContext.class, MathContext::toString, MathContext::new);
        add(
                "TimeZone",
                nameBegins("sun.util.calendar.ZoneInfo"),
                zone -> parts(((TimeZone) zone).getID(), shiftOf((TimeZone) zone)),
                ValueForms::timeZone,
                false);
        made(
                GregorianCalendar.class,
                time -> parts(
                        time.getTimeZone(),
                        time.getGregorianChange(),
                        time.getFirstDayOfWeek(),
                        time.getMinimalDaysInFirstWeek(),
                        time.isLenient(),
                        time.getTimeInMillis()),
                ValueForms::calendar);
        made(
                Locale.class,
                locale -> Locale.forLanguageTag(locale.toLanguageTag()).equals(locale)
                        ? parts(locale.toLanguageTag())
                        : parts(locale.getLanguage(), locale.getCountry(), locale.getVariant()),
                ValueForms::locale);
        add(
                "InetAddress",
                nameBegins("java.net.Inet").and(a(InetAddress.class)),
                // toString, because getHostName would ask the name service
                address -> parts(address.toString().split("/", -1)[0], ((InetAddress) address).getAddress()),
                parts -> address((String) parts[0], (byte[]) parts[1]),
                false);
        made(
                InetSocketAddress.class,
                socket -> parts(socket.isUnresolved() ? socket.getHostString() : socket.getAddress(), socket.getPort()),
                parts -> parts[0] instanceof String host
                        ? InetSocketAddress.createUnresolved(host, (Integer) parts[1])
                        : new InetSocketAddress((InetAddress) parts[0], (Integer) parts[1]));
    }

    @SuppressWarnings("deprecation") // Locale.of needs Java 19
    private static Locale locale(Object[] parts) {
        return parts.length == 1
                ? Locale.forLanguageTag((String) parts[0])
                : new Locale((String) parts[0], (String) parts[1], (String) parts[2]);
    }

    /** Not the offset itself, so that a zone follows the rules of the JDK that reads it. */
    private static int shiftOf(TimeZone zone) {
        return zone.getRawOffset() - TimeZone.getTimeZone(zone.getID()).getRawOffset();
    }

    private static TimeZone timeZone(Object[] parts) {
        TimeZone zone = TimeZone.getTimeZone((String) parts[0]);
        zone.setID((String) parts[0]);
        zone.setRawOffset(zone.getRawOffset() + (Integer) parts[1]);
        return zone;
    }

    private static Calendar calendar(Object[] parts) {
        GregorianCalendar time = new GregorianCalendar((TimeZone) parts[0]);
        time.setGregorianChange((Date) parts[1]);
        time.setFirstDayOfWeek((Integer) parts[2]);
        time.setMinimalDaysInFirstWeek((Integer) parts[3]);
        time.setLenient((Boolean) parts[4]);
        time.setTimeInMillis((Long) parts[5]);
        return time;
    }

    private static InetAddress address(String host, byte[] address) {
        try {
            return InetAddress.getByAddress(host.isEmpty() ? null : host, address);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("an address has " + address.length + " bytes", e);
        }
    }

    private static <T> void text(Class<T> type, Function<T, String> text, Function<String, T> parse) {
        add(
                type.getSimpleName(),
                a(type).and(Layout::isOfJdk),
                value -> parts(text.apply((T) value)),
                parts -> parse.apply((String) parts[0]),
                false);
    }
}
