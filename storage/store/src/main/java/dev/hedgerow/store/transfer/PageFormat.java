package dev.hedgerow.store.transfer;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.DataFormat;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.MessageReader;
import dev.hedgerow.store.log.MessageWriter;
import dev.hedgerow.store.log.StorageFormat;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/** Encodes and verifies pages of versions. */
final class PageFormat {

    private PageFormat() {}

    /** A row of a bulk load becomes an ordinary version, at the timestamp that published it. */
    static byte[] encode(List<Store.Version> versions) {
        byte[] page =
                new MessageWriter()
                        .number(0)
                        .number(DataFormat.CURRENT)
                        .all(
                                versions,
                                (out, each) ->
                                        out.key(each.key())
                                                .stamp(each.commit())
                                                .bytes(
                                                        each.value()
                                                                .map(StorageFormat::value)
                                                                .orElseGet(() ->
                                                                        StorageFormat.deleted(
                                                                                each.keptUpTo()))))
                        .message();
        return ByteBuffer.wrap(page).putInt(0, checksum(page)).array();
    }

    static List<EntryLog.Versioned> decode(byte[] page) {
        var in = new MessageReader(page);
        if (page.length < 3 * Integer.BYTES || in.integer() != checksum(page)) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "A page of the graph has a wrong checksum, so this copy of the graph is damaged; repeat the transfer, or use another copy");
        }
        DataFormat.check(in.integer(), "A page of the graph");
        return in.all(each -> new EntryLog.Versioned(each.key(), each.stamp(), each.bytes()));
    }

    private static int checksum(byte[] page) {
        var crc = new CRC32C();
        crc.update(page, Integer.BYTES, page.length - Integer.BYTES);
        return (int) crc.getValue();
    }
}
