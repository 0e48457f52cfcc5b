package dev.holdfast.platform.store;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Describes how the store holds a record as a JSON document. The service that owns the resource declares one constant
 * and passes it to {@link StateView#resource} and {@link StateChange#put(ResourceType, Object)}.
 *
 * <p>A resource can have a cluster, a region and a parent resource as owners. Each owner must exist when the resource
 * is stored, and deleting any owner deletes the resource. Other constraints belong in the code that makes the change,
 * which runs under the revision lock.
 *
 * @param kind the stored name of the type; unique among all services and never changed
 * @param key returns the parts of the key; see {@link ResourceKey#of}
 * @param version returns the revision of the last change; {@link Revision#NONE} until the resource is stored
 */
public record ResourceType<T>(
        String kind,
        Class<T> javaType,
        Function<T, List<?>> key,
        Function<T, Revision> version,
        BiFunction<T, Revision, T> withVersion,
        Function<T, Optional<ClusterId>> cluster,
        Function<T, Optional<RegionId>> region,
        Function<T, Optional<Id>> parent) {

    /** Identifies a stored resource by its kind and encoded key. */
    public record Id(String kind, String key) {

        @Override
        public String toString() {
            return kind + " " + key;
        }
    }

    /** Declares a type without an owner. */
    public static <T> ResourceType<T> of(
            String kind,
            Class<T> javaType,
            Function<T, List<?>> key,
            Function<T, Revision> version,
            BiFunction<T, Revision, T> withVersion) {
        return new ResourceType<>(
                kind,
                javaType,
                key,
                version,
                withVersion,
                _ -> Optional.empty(),
                _ -> Optional.empty(),
                _ -> Optional.empty());
    }

    public ResourceType<T> ownedByCluster(Function<T, ClusterId> owner) {
        return new ResourceType<>(
                kind, javaType, key, version, withVersion, owner.andThen(Optional::of), region, parent);
    }

    public ResourceType<T> ownedByRegion(Function<T, RegionId> owner) {
        return new ResourceType<>(
                kind, javaType, key, version, withVersion, cluster, owner.andThen(Optional::of), parent);
    }

    /** Returns a type whose parent is the resource of {@code parentType} with the key parts {@code parentKey}. */
    public ResourceType<T> ownedBy(ResourceType<?> parentType, Function<T, List<?>> parentKey) {
        Function<T, Optional<Id>> owner =
                value -> Optional.of(parentType.id(parentKey.apply(value).toArray()));
        return new ResourceType<>(kind, javaType, key, version, withVersion, cluster, region, owner);
    }

    public Id id(Object... keyParts) {
        return new Id(kind, ResourceKey.of(keyParts));
    }

    public Id idOf(T value) {
        return id(key.apply(value).toArray());
    }
}
