package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildInfo;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * Tells which children the next pages of a sorted list must show. A position would not do, because the status or the
 * node of a child changes its place between two pages. The cursor has a checksum for each name that was shown, or for
 * each that is left if these are fewer. So it fits into a URL, and any node can continue the list.
 */
record OrderCursor(boolean ofShown, Set<Integer> names) {

    static final OrderCursor FIRST = new OrderCursor(true, Set.of());

    // the cursor of a list by name begins with neither
    private static final String SHOWN = "@s";
    private static final String LEFT = "@l";

    static boolean is(String text) {
        return text.startsWith("@");
    }

    static OrderCursor of(String text) {
        if (!text.matches("@[sl][\\w-]+")) {
            throw new IllegalArgumentException("'after' is to be that of the page before");
        }
        IntBuffer numbers = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text.substring(SHOWN.length())))
                .asIntBuffer();
        return new OrderCursor(
                text.startsWith(SHOWN),
                IntStream.range(0, numbers.limit()).mapToObj(numbers::get).collect(Collectors.toSet()));
    }

    boolean isLeft(ChildInfo child) {
        return names.contains(checksumOf(child)) != ofShown;
    }

    OrderCursor after(List<ChildInfo> page, List<ChildInfo> rest) {
        boolean shown = ofShown && names.size() + page.size() < rest.size();
        Set<Integer> next = new HashSet<>(shown ? names : Set.of());
        (shown ? page : rest).forEach(child -> next.add(checksumOf(child)));
        return new OrderCursor(shown, next);
    }

    String text() {
        ByteBuffer bytes = ByteBuffer.allocate(names.size() * Integer.BYTES);
        names.forEach(bytes::putInt);
        return (ofShown ? SHOWN : LEFT)
                + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    private static int checksumOf(ChildInfo child) {
        CRC32C checksum = new CRC32C();
        checksum.update(child.name().getBytes(StandardCharsets.UTF_8));
        return (int) checksum.getValue();
    }
}
