package dev.holdfast.agent.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.Test;

class PageChecksumTest {

    private static byte[] page(int checksum) {
        byte[] page = new byte[8192];
        for (int index = 0; index < page.length; index++) {
            page[index] = (byte) (index * 31 % 251);
        }
        ByteBuffer.wrap(page).order(ByteOrder.LITTLE_ENDIAN).putShort(8, (short) checksum);
        return page;
    }

    /** The values are those of {@code page_checksum} in the pageinspect extension of PostgreSQL 18.6 on x86-64. */
    @Test
    void agreesWithPostgres() {
        assertThat(PageChecksum.isValid(page(38_730), 3)).isTrue();
        assertThat(PageChecksum.isValid(page(38_732), 131_075)).isTrue();
    }

    @Test
    void rejectsChangedOrMisplacedPage() {
        byte[] changed = page(38_730);
        changed[8191]++;

        assertThat(PageChecksum.isValid(changed, 3)).isFalse();
        assertThat(PageChecksum.isValid(page(38_730), 4)).isFalse();
    }

    @Test
    void acceptsNewPageOnlyIfItIsAllZeros() {
        byte[] page = new byte[8192];
        assertThat(PageChecksum.isValid(page, 3)).isTrue();

        page[5000] = 1;
        assertThat(PageChecksum.isValid(page, 3)).isFalse();
    }
}
