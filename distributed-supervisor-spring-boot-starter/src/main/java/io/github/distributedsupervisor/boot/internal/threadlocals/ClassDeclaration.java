package io.github.distributedsupervisor.boot.internal.threadlocals;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;

/**
 * What a class file declares, as chapter 4 of the specification of the JVM describes it. Spring's metadata lack the fields.
 *
 * @param superclass null for {@link Object}
 * @param staticFields the name of the class of each static field, by the name of the field; without arrays and primitives
 */
record ClassDeclaration(String name, @Nullable String superclass, Map<String, String> staticFields) {

    private static final int MAGIC = 0xCAFEBABE;
    private static final int SYNTHETIC = 0x1000;

    /** Throws an {@link IOException} also if the resource is no class file. */
    static ClassDeclaration read(Resource resource) throws IOException {
        try {
            return new Parser(resource.getContentAsByteArray()).parse();
        } catch (RuntimeException e) {
            throw new IOException(resource + " is no class file", e);
        }
    }

    /** Reads up to the end of the fields, and decodes only the texts that it needs. */
    private static final class Parser {

        private final byte[] bytes;
        private final ByteBuffer file;

        /** Where the content of each constant begins. */
        private final int[] constants;

        Parser(byte[] bytes) {
            this.bytes = bytes;
            this.file = ByteBuffer.wrap(bytes);
            if (file.getInt() != MAGIC) {
                throw new IllegalArgumentException("the magic number is missing");
            }
            skip(4); // the version
            this.constants = new int[next()];
        }

        ClassDeclaration parse() throws IOException {
            locateConstants();
            skip(2); // the modifiers
            String name = className(next());
            int superclass = next();
            skip(2 * next()); // the interfaces
            Map<String, String> fields = new HashMap<>();
            for (int left = next(); left > 0; left--) {
                int modifiers = next();
                int field = next();
                int descriptor = next();
                String type = Modifier.isStatic(modifiers) && (modifiers & SYNTHETIC) == 0 ? text(descriptor) : "";
                if (type.startsWith("L")) {
                    fields.put(text(field), type.substring(1, type.length() - 1).replace('/', '.'));
                }
                for (int attributes = next(); attributes > 0; attributes--) {
                    skip(2);
                    skip(file.getInt());
                }
            }
            return new ClassDeclaration(name, superclass == 0 ? null : className(superclass), fields);
        }

        private void locateConstants() {
            int index = 1;
            while (index < constants.length) {
                int tag = file.get();
                constants[index] = file.position();
                int size = switch (tag) {
                    case 1 -> next(); // a text
                    case 7, 8, 16, 19, 20 -> 2;
                    case 15 -> 3;
                    case 3, 4, 9, 10, 11, 12, 17, 18 -> 4;
                    case 5, 6 -> 8;
                    default -> throw new IllegalArgumentException("a constant has the tag " + tag);
                };
                skip(size);
                index += tag == 5 || tag == 6 ? 2 : 1; // a long or a double takes two places
            }
        }

        private String className(int constant) throws IOException {
            return text(file.getChar(constants[constant])).replace('/', '.');
        }

        private String text(int constant) throws IOException {
            int start = constants[constant];
            return new DataInputStream(new ByteArrayInputStream(bytes, start, bytes.length - start)).readUTF();
        }

        private int next() {
            return file.getChar();
        }

        private void skip(int count) {
            file.position(file.position() + count);
        }
    }
}
