package io.quorate.core.backup;

import java.util.List;
import java.util.stream.Stream;

/** A page of the backup catalog, or an addition to one. */
public record CatalogPage(List<BackupFile> files, List<RestorePoint> restorePoints) {
    public static final CatalogPage EMPTY = new CatalogPage(List.of(), List.of());

    public CatalogPage {
        files = List.copyOf(files);
        restorePoints = List.copyOf(restorePoints);
    }

    public CatalogPage plus(CatalogPage more) {
        return new CatalogPage(
                Stream.concat(files.stream(), more.files.stream()).toList(),
                Stream.concat(restorePoints.stream(), more.restorePoints.stream())
                        .toList());
    }
}
