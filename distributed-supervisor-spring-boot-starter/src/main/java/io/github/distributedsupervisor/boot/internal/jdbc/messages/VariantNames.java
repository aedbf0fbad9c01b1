package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyVariants;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@linkplain KeyVariants variants} of one hash in the column {@code message_name}, whose index then tells whether that hash
 * has several. These names have only digits and one length, so each collation sorts them alike, and no marker has one of them.
 */
record VariantNames(String prefix) {

    private static final int DIGITS = 19;

    static VariantNames of(String receiver, long key) {
        return new VariantNames(digitsOf(KeyRows.hashOf(key + "/" + receiver)));
    }

    private static String digitsOf(long number) {
        return String.format(Locale.ROOT, "%0" + DIGITS + "d", number);
    }

    /** The names of the hash that has this one. */
    static VariantNames around(String name) {
        return new VariantNames(name.substring(0, DIGITS));
    }

    String nameOf(long variant) {
        return prefix + digitsOf(variant);
    }

    /** An event loses its variant with a renaming of its listener, and when its key gets a tenant. */
    long variantIn(@Nullable String name) {
        return name != null && name.length() == 2 * DIGITS && name.startsWith(prefix)
                ? Long.parseLong(name.substring(DIGITS))
                : KeyVariants.ANY;
    }
}
