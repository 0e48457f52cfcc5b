package dev.holdfast.agent.backup.storage;

import dev.holdfast.model.postgres.Lsn;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Verifies the checksum of a data page, as PostgreSQL defines it in {@code storage/checksum_impl.h}: 32 interleaved
 * FNV-1a hashes with an extra shift, folded together with the block number. Pages are in the byte order of this host.
 */
final class PageChecksum {

    /** The initial values of the hashes, which are part of the on-disk format. */
    private static final int[] SEEDS = {
        0x5B1F36E9, 0xB8525960, 0x02AB50AA, 0x1DE66D2A, 0x79FF467A, 0x9BB9F8A3, 0x217E7CD2, 0x83E13D2C,
        0xF8D4474F, 0xE39EB970, 0x42C6AE16, 0x993216FA, 0x7B093B5D, 0x98DAFF3C, 0xF718902A, 0x0B1C9CDB,
        0xE58F764B, 0x187636BC, 0x5D7B3BB1, 0xE73DE7DE, 0x92BEC979, 0xCCA6C0B2, 0x304A0979, 0x85AA43D4,
        0x783125BB, 0x6CA8EAA2, 0xE407EAC6, 0x4B5CFC3E, 0x9FBF8C76, 0x15CA20BE, 0xF2CA9FD3, 0x959BD756
    };

    private static final int FNV_PRIME = 16_777_619;
    private static final int CHECKSUM_OFFSET = 8;

    private PageChecksum() {}

    /**
     * Returns whether the page has the right checksum, or is all zeros as a page is that was never written.
     *
     * @param block its number in the relation fork, counted across segment files
     */
    static boolean isValid(byte[] page, long block) {
        ByteBuffer words = ByteBuffer.wrap(page.clone()).order(ByteOrder.nativeOrder());
        int stored = Short.toUnsignedInt(words.getShort(CHECKSUM_OFFSET));
        words.putShort(CHECKSUM_OFFSET, (short) 0);
        int[] hashes = SEEDS.clone();
        int setBits = stored;
        // Two rounds of zeros follow the page.
        for (int index = 0; index < page.length / Integer.BYTES + 2 * SEEDS.length; index++) {
            int word = words.hasRemaining() ? words.getInt() : 0;
            int mixed = hashes[index % SEEDS.length] ^ word;
            hashes[index % SEEDS.length] = (mixed * FNV_PRIME) ^ (mixed >>> 17);
            setBits |= word;
        }
        int folded = (int) block;
        for (int hash : hashes) {
            folded ^= hash;
        }
        return setBits == 0 || stored == Integer.remainderUnsigned(folded, 65_535) + 1;
    }

    /** Returns the LSN of the page's last change. */
    static Lsn lsn(byte[] page) {
        ByteBuffer header = ByteBuffer.wrap(page).order(ByteOrder.nativeOrder());
        return new Lsn(((long) header.getInt(0) << 32) | Integer.toUnsignedLong(header.getInt(Integer.BYTES)));
    }
}
