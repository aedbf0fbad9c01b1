package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.multijvm.faults.BookingClients.Call;
import io.github.distributedsupervisor.multijvm.faults.BookingClients.How;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares the table {@code booking} with itself, and with what the clients were told. */
final class BookingAudit {

    static final String QUERY = "select id, child, request, amount, total from booking order by id";
    static final String TWO_ROWS = "two rows: ";
    static final String WRONG_STATE = "the state differed from the earlier rows: ";

    private static final String REMINDER = "after-";

    private final Map<String, Row> byRequest = new HashMap<>();
    private final Map<String, Long> sums = new HashMap<>();
    private final Map<String, Long> lastSettled = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    private record Row(long id, String child, String request, long amount, long total) {}

    /** The lines are the result of {@link #QUERY}. */
    BookingAudit(List<String> lines) {
        for (String line : lines) {
            String[] cells = line.split("\\|", -1);
            add(new Row(
                    Long.parseLong(cells[0]), cells[1], cells[2], Long.parseLong(cells[3]), Long.parseLong(cells[4])));
        }
    }

    /** Each row has the total that its instance believed in, so a wrong state shows even if it was corrected later. */
    private void add(Row row) {
        Row first = byRequest.putIfAbsent(row.request(), row);
        require(first == null, TWO_ROWS + first + " and ", row);
        require(sums.merge(row.child(), row.amount(), Long::sum) == row.total(), WRONG_STATE, row);
        if (row.request().startsWith(REMINDER)) {
            require(isAlive(row.request().substring(REMINDER.length())), "a reminder that was not set has run: ", row);
        }
        if (row.amount() <= 0) {
            lastSettled.put(row.child(), row.id());
        }
    }

    /** Whether the request has a row, and its child has not terminated since. */
    private boolean isAlive(String request) {
        Row row = byRequest.get(request);
        return row != null && row.id() > lastSettled.getOrDefault(row.child(), 0L);
    }

    void check(Call call) {
        Row row = byRequest.get(call.key());
        require(call.answer().equals(call.secondAnswer()), "a repetition got another answer: ", call);
        if (call.how() == How.REFUSE) {
            require(row == null, "a refused call has a row: ", call);
        } else {
            require(
                    row != null && call.answer().equals("" + row.total()),
                    "the answer lacks its row " + row + ": ",
                    call);
        }
    }

    boolean hasRow(Call call) {
        return byRequest.containsKey(call.key());
    }

    boolean awaitsReminder(Call call) {
        return call.how() == How.REMIND && isAlive(call.key()) && !byRequest.containsKey(REMINDER + call.key());
    }

    private void require(boolean holds, String otherwise, Object subject) {
        if (!holds) {
            violations.add(otherwise + subject);
        }
    }

    /** The sum of the rows of each child. */
    Map<String, Long> sums() {
        return sums;
    }

    int rows() {
        return byRequest.size();
    }

    List<String> violations() {
        return violations;
    }
}
