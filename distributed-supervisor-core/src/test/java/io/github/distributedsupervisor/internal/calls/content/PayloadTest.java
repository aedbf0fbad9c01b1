package io.github.distributedsupervisor.internal.calls.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.chrono.HijrahDate;
import java.time.chrono.IsoChronology;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.WeekFields;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An immutable value for a child of the same node is not encoded, and yet is refused like one for another node. */
class PayloadTest {

    private static final SizeLimits LIMITS = new SizeLimits(1 << 20, 4 << 20);

    private final DefaultCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    record Line(String article, int count) {}

    record Order(Line first, Line second, Instant placed) {}

    private Payload local(Object value) {
        return Payload.of(value, codec).checked(LIMITS, "a message", "cart", codec);
    }

    @Test
    void aSmallValueIsPassedByReference() {
        Order order = new Order(new Line("a", 1), new Line("b", 2), Instant.EPOCH);

        for (Object value : List.of("x".repeat(100_000), new BigDecimal("1.50"), order)) {
            Object[] call = {"take(java.lang.Object)", value};

            assertThat(local(value).value(codec)).isSameAs(value);
            assertThat(Payload.ofCall(call, codec)
                            .checked(LIMITS, "a message", "cart", codec)
                            .value(codec))
                    .isSameAs(call);
        }
    }

    @Test
    void whatCannotBeSentIsRefused() {
        BigInteger digits = BigInteger.ONE.shiftLeft(Byte.SIZE * 20_000);
        ZoneId zone = ZoneId.of("Europe/Paris");
        List<Object> values = List.of(
                digits,
                BigInteger.TEN.pow(1_000),
                new BigDecimal(digits, 2),
                BigDecimal.ONE.scaleByPowerOfTen(20_000),
                BigDecimal.ONE.scaleByPowerOfTen(-20_000),
                "\ud83d",
                zone,
                zone.getRules(),
                ZonedDateTime.ofInstant(Instant.EPOCH, zone),
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                HijrahDate.of(1400, 1, 1),
                IsoChronology.INSTANCE,
                DateTimeFormatter.ISO_DATE,
                WeekFields.ISO,
                ChronoUnit.DAYS,
                DayOfWeek.MONDAY,
                Period.ZERO);

        assertThat(values).allSatisfy(value -> {
            Throwable remote = catchThrowable(() -> codec.decode(codec.encode(value)));

            assertThat(catchThrowable(() -> local(value)) == null)
                    .as("%s, for which another node gives %s", value.getClass(), remote)
                    .isEqualTo(remote == null);
        });
    }
}
