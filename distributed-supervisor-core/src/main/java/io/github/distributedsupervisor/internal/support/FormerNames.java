package io.github.distributedsupervisor.internal.support;

import java.lang.reflect.Field;
import java.util.List;

/** A codec that has a list of the classes and fields that the application has renamed. */
public interface FormerNames {

    /** The earlier binary names of the class with this binary name. */
    List<String> formerNamesOf(String className);

    /** The earlier names of a field of this class, without those in its annotation. */
    List<String> formerNamesOf(Class<?> type, Field field);
}
