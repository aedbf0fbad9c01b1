package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the MDC in the headers of events. It differs for each request, so the events of a batch share only a part of it. */
public record MdcHeader(MessageCodec codec) {

    public static final String NAME = CallerContexts.HEADER + "mdc";

    /** The entries that may name a tenant. Throws an exception if the codec cannot read them. */
    public Map<String, String> tenantsIn(Map<String, String> headers) {
        Map<String, String> entries = entriesIn(headers);
        entries.keySet().removeIf(key -> !CarriedContext.mayNameTenant(key));
        return entries;
    }

    /** The headers that all events have, with the entries of the MDC that all have. */
    public Map<String, String> sharedBy(List<Map<String, String>> events) {
        Map<String, String> shared = new HashMap<>(events.get(0));
        events.forEach(headers -> shared.entrySet().retainAll(headers.entrySet()));
        if (!shared.containsKey(NAME) && events.get(0).containsKey(NAME)) {
            Map<String, String> entries = entriesIn(events.get(0));
            for (int i = 1; i < events.size() && !entries.isEmpty(); i++) {
                entries.entrySet().retainAll(entriesIn(events.get(i)).entrySet());
            }
            if (!entries.isEmpty()) {
                shared.put(NAME, Base64.getEncoder().encodeToString(codec.encode(entries)));
            }
        }
        return shared;
    }

    private Map<String, String> entriesIn(Map<String, String> headers) {
        Map<String, String> entries = new HashMap<>();
        String text = headers.get(NAME);
        if (text != null && codec.decode(Base64.getDecoder().decode(text)) instanceof Map<?, ?> mdc) {
            mdc.forEach((key, value) -> entries.put(String.valueOf(key), String.valueOf(value)));
        }
        return entries;
    }
}
