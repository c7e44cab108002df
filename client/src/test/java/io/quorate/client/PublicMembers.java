package io.quorate.client;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the members that a compiled program can link against, one erased signature per line. */
final class PublicMembers {
    private static final List<String> PACKAGES = List.of("io.quorate.api.", "io.quorate.client.");

    private PublicMembers() {}

    /** Returns the public and protected members of a class, including those inherited from Quorate's types. */
    static Collection<String> of(Class<?> type) {
        Collection<String> members = new TreeSet<>();
        members.add(type.getName());
        ancestors(type).flatMap(PublicMembers::declared).forEach(member -> members.add(type.getName() + ' ' + member));
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (isOpen(constructor.getModifiers())) {
                members.add(type.getName() + " new" + parameters(constructor.getParameterTypes()));
            }
        }
        return members;
    }

    private static Stream<Class<?>> ancestors(Class<?> type) {
        Stream<Class<?>> parents = Stream.concat(
                        Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(parent -> !parent.getName().startsWith("java."));
        return Stream.concat(Stream.of(type), parents.flatMap(PublicMembers::ancestors));
    }

    private static Stream<String> declared(Class<?> type) {
        Stream<String> fields = Arrays.stream(type.getDeclaredFields())
                .filter(field -> isOpen(field.getModifiers()))
                .map(PublicMembers::line);
        Stream<String> methods = Arrays.stream(type.getDeclaredMethods())
                .filter(method -> isOpen(method.getModifiers()))
                .map(PublicMembers::line);
        return Stream.concat(fields, methods);
    }

    private static String line(Field field) {
        return kind(field.getModifiers()) + field.getType().getTypeName() + ' ' + field.getName();
    }

    private static String line(Method method) {
        return kind(method.getModifiers())
                + method.getReturnType().getTypeName()
                + ' '
                + method.getName()
                + parameters(method.getParameterTypes());
    }

    private static String parameters(Class<?>[] types) {
        return Arrays.stream(types).map(Class::getTypeName).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String kind(int modifiers) {
        return Modifier.isStatic(modifiers) ? "static " : "";
    }

    private static boolean isOpen(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static boolean isReachable(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return isOpen(type.getModifiers()) && (outer == null || isReachable(outer));
    }

    /** Prints the members in the jars of a release. The class path must contain these jars and no later versions. */
    static void main(String[] jars) throws IOException, ClassNotFoundException {
        for (String jar : jars) {
            try (JarFile file = new JarFile(jar)) {
                for (String name : file.stream().map(Object::toString).sorted().toList()) {
                    String type = name.replace('/', '.').replaceAll("\\.class$", "");
                    if (name.endsWith(".class") && PACKAGES.stream().anyMatch(type::startsWith)) {
                        Class<?> released = Class.forName(type, false, PublicMembers.class.getClassLoader());
                        (isReachable(released) ? of(released) : List.of()).forEach(IO::println);
                    }
                }
            }
        }
    }
}
