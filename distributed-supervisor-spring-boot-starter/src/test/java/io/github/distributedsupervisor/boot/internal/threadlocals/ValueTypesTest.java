package io.github.distributedsupervisor.boot.internal.threadlocals;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.ref.SoftReference;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.sql.Connection;
import java.text.SimpleDateFormat;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Calendar;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import javax.crypto.Cipher;
import javax.sql.DataSource;
import javax.xml.parsers.DocumentBuilder;
import org.junit.jupiter.api.Test;
import org.springframework.core.ResolvableType;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.util.unit.DataSize;
import tools.jackson.databind.ObjectMapper;

class ValueTypesTest {

    record Tenant(String id, DataSource database) {}

    record Formats(SimpleDateFormat day, StringBuilder buffer) {}

    static class OwnMapper extends ObjectMapper {}

    interface Caller {}

    /** Each component stands for the type argument of a ThreadLocal. */
    @SuppressWarnings("ArrayRecordComponent") // only the declarations are read
    record Data<T extends List<T>>(
            Object anything,
            String text,
            Long number,
            UUID uuid,
            TimeUnit constant,
            ZoneId zone,
            String[] texts,
            Optional<String> optional,
            Deque<String> stack,
            Map<String, Object> attributes,
            T recursive,
            Tenant own,
            Caller ownInterface,
            DataSize ofLibrary,
            Authentication authentication,
            UserDetails user) {}

    @SuppressWarnings("ArrayRecordComponent")
    record Tools(
            SimpleDateFormat format,
            DateTimeFormatter formatter,
            Calendar calendar,
            StringBuilder builder,
            byte[] bytes,
            char[] chars,
            ByteBuffer buffer,
            MessageDigest digest,
            Cipher cipher,
            Random random,
            DocumentBuilder parser,
            ObjectMapper mapper,
            OwnMapper ownMapper,
            Connection connection,
            JdbcOperations session,
            HikariDataSource pool,
            SoftReference<byte[]> cached,
            Map<String, SimpleDateFormat> formats,
            Formats own) {}

    private static boolean mayTravel(Field field) {
        return new ValueTypes(new ApplicationPackages(List.of(ValueTypesTest.class.getPackageName())))
                .mayTravel(ResolvableType.forField(field));
    }

    @Test
    void dataMayTravel() {
        assertThat(Data.class.getDeclaredFields()).isNotEmpty().allMatch(ValueTypesTest::mayTravel);
    }

    @Test
    void toolsDoNot() {
        assertThat(Tools.class.getDeclaredFields()).isNotEmpty().noneMatch(ValueTypesTest::mayTravel);
    }
}
