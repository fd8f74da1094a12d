package dev.hedgerow.machines;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellStatus;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.VolumeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a provider has, beside the cells of the registry. */
public record Inventory(
        String provider,
        List<Machine> machines,
        List<Disk> disks,
        List<Disk.Snapshot> snapshots,
        List<CellStatus> cells,
        Instant time) {
    private static final Duration HANG = Duration.ofMinutes(1);

    public List<Disk> disksOf(InstanceId machine) {
        return disks.stream().filter(each -> each.isOn(machine)).toList();
    }

    /** The cell that last reported the volume. */
    public Optional<CellStatus> cellOf(VolumeId volume) {
        return cells.stream()
                .filter(cell ->
                        cell.report().members().stream()
                                .anyMatch(member -> member.volumes().contains(volume.value())))
                .findFirst();
    }

    /** {@code stopped}, {@code attached}, {@code silent}, {@code new} or {@code spare}. */
    public String state(Machine machine) {
        if (machine.isStopped()) {
            return "stopped";
        }
        if (!disksOf(machine.id()).isEmpty()) {
            return "attached";
        }
        if (machine.lease().isBefore(time)) {
            return "silent";
        }
        return machine.wantsEmptyVolume() ? "new" : "spare";
    }

    /** What an operator has to repair. */
    public List<String> problems() {
        var problems = new ArrayList<String>();
        for (Machine machine : machines) {
            List<Disk> own = disksOf(machine.id());
            if (own.size() > 1) {
                problems.add(several(machine.id(), own));
            } else if (state(machine).equals("silent")) {
                problems.add(silent(machine.id()));
            } else if (machine.isStopped()
                    && own.stream().anyMatch(disk -> cellOf(disk.id()).isPresent())) {
                problems.add(
                        "The instance %s hosts a cell but is stopped: start it, or run %s"
                                .formatted(
                                        machine.id(),
                                        ShellWords.cited(
                                                "hedgerow fleet instance replace", machine.id())));
            }
        }
        disks.stream()
                .filter(disk -> disk.holder().isEmpty())
                .forEach(disk ->
                        cellOf(disk.id())
                                .ifPresent(cell ->
                                        problems.add(
                                                "The volume %s of the cell %s has no instance: run %s"
                                                        .formatted(
                                                                disk.id(),
                                                                cell.cell().name(),
                                                                ShellWords.cited(
                                                                        "hedgerow fleet instance replace",
                                                                        cell.report()
                                                                                .members()
                                                                                .getFirst()
                                                                                .instance())))));
        return problems;
    }

    /**
     * Whether a machine that was to start on a volume has long ceased to renew its lease. This
     * means nothing once it has served the volume.
     */
    static boolean hangs(Machine machine, Instant now) {
        return machine.lease().isBefore(now.minus(HANG));
    }

    static String silent(InstanceId machine) {
        return "No process is waiting for a volume on the instance %s: it has exited or is hung. Start 'hedgerow up --on-volume' there"
                .formatted(machine);
    }

    static String several(InstanceId machine, List<Disk> disks) {
        return "The instance %s has the volumes %s, and a server serves only one: detach the others with the provider's tools"
                .formatted(machine, disks.stream().map(Disk::id).toList());
    }

    /**
     * Its volume, also if a terminated machine or an unfinished replacement has left that detached.
     */
    Disk diskOf(InstanceId machine) {
        List<Disk> own = disksOf(machine);
        if (own.size() > 1) {
            throw HedgerowException.of(Failure.WRONG_STATE, several(machine, own));
        }
        return Stream.concat(
                        own.stream(),
                        disks.stream()
                                .filter(disk ->
                                        disk.holder().isEmpty()
                                                && cellOf(disk.id())
                                                        .filter(cell -> isServedBy(cell, machine))
                                                        .isPresent()))
                .findFirst()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.VOLUME_NOT_FOUND,
                                "Cannot replace %s: it has no volume from the provider %s; see 'hedgerow fleet instance list --provider'. To replace a cluster member, join a new server"
                                        .formatted(machine, provider)));
    }

    static boolean isServedBy(CellStatus cell, InstanceId machine) {
        return cell.report().members().stream()
                .anyMatch(member -> member.instance().equals(machine.value()));
    }

    Cell requireCell(VolumeId volume) {
        return cellOf(volume)
                .map(CellStatus::cell)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "No cell has reported the volume %s; see 'hedgerow fleet volume list --provider'"
                                        .formatted(volume)));
    }

    Disk require(VolumeId id) {
        return disks.stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> missing(provider, id));
    }

    static HedgerowException missing(String provider, VolumeId id) {
        return HedgerowException.of(
                Failure.VOLUME_NOT_FOUND,
                "The provider %s has no volume %s; see 'hedgerow fleet volume list --provider'"
                        .formatted(provider, id));
    }
}
