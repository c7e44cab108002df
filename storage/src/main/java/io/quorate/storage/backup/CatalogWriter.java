package io.quorate.storage.backup;

import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.Coverage;
import io.quorate.core.backup.RestorePoint;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Appends to the catalog on behalf of one active controller. The last page is rewritten with each addition until it is
 * full. Page names contain the writer's ID, so a deposed controller overwrites nothing. Not thread-safe.
 */
public final class CatalogWriter {
    private static final int PAGE_ADDITIONS = 60;
    private static final int PAGE_BYTES = 256 << 10;

    /** The number of recent restore points that are tried as the point from which the backup resumes. */
    private static final int MAX_CANDIDATES = 16;

    private final Archive archive;

    /** Returns the coverage found in the catalog; the caller may retain it. */
    public final Coverage coverage = new Coverage();

    private Optional<RestorePoint> restorable = Optional.empty();
    private Optional<Archive.Label> labelled = Optional.empty();
    private CatalogPage page = CatalogPage.EMPTY;
    private long number;
    private int attempt;
    private int additions;

    /** Reads the catalog backwards, as far as the full backups on which its latest restore points depend. */
    public CatalogWriter(Archive archive, Archive.Label label) {
        this.archive = archive;
        relabel(label);
        List<String> pages = archive.names(Archive.CATALOG);
        number = pages.isEmpty() ? 0 : Catalog.number(pages.getLast()) + 1;
        List<RestorePoint> candidates = new ArrayList<>();
        Iterator<CatalogPage> backwards = Archive.mapConcurrently(pages.reversed().stream(), this::pageOrEmpty)
                .iterator();
        while (restorable.isEmpty() && backwards.hasNext()) {
            CatalogPage read = backwards.next();
            read.files().forEach(coverage::add);
            read.restorePoints().reversed().stream()
                    .limit(Math.max(1, MAX_CANDIDATES - candidates.size()))
                    .forEach(candidates::add);
            restorable = candidates.stream().filter(coverage::reaches).findFirst();
        }
    }

    private CatalogPage pageOrEmpty(String name) {
        return Archive.unlessLost(() -> archive.page(name)).orElse(CatalogPage.EMPTY);
    }

    /** Returns a recent restore point that can be restored from these files. */
    public Optional<RestorePoint> restorable() {
        return restorable;
    }

    /** Whether the next addition writes the label again, which would hide that it was gone. */
    public boolean relabels(Archive.Label label) {
        return !labelled.equals(Optional.of(label));
    }

    public boolean isEmptied() {
        return archive.isEmpty();
    }

    /** The addition is durable when this method returns. */
    public void add(CatalogPage more, Archive.Label label) {
        if (relabels(label)) {
            relabel(label);
        }
        if (more.equals(CatalogPage.EMPTY)) {
            return;
        }
        CatalogPage longer = page.plus(more);
        int bytes;
        try {
            bytes = archive.writePage(
                    String.format(Locale.ROOT, "%s/%010d-%016x-%06d", Archive.CATALOG, number, label.token(), attempt),
                    longer);
        } catch (BackupException unknown) {
            // The failed write may still complete, so its name is never reused.
            attempt++;
            startNextPage();
            throw unknown;
        }
        page = longer;
        if (++additions >= PAGE_ADDITIONS || bytes >= PAGE_BYTES) {
            startNextPage();
        }
    }

    /** The label is checked and rewritten with each page, which undoes any write by a deposed controller. */
    private void startNextPage() {
        number += page.equals(CatalogPage.EMPTY) ? 0 : 1;
        page = CatalogPage.EMPTY;
        additions = 0;
        labelled = Optional.empty();
    }

    private void relabel(Archive.Label label) {
        archive.checkOwner(label.cluster());
        archive.write(label);
        labelled = Optional.of(label);
    }
}
