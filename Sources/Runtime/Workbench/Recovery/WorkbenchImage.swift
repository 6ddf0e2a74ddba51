import ChangeCapture
import EngineAPI
import EngineHost
import Topologies

/// The committed data of a workbench in memory, with its forks, clusters, flows and sessions, as a
/// value that another process can open. It has no undo history, faults, loads or passwords.
package struct WorkbenchImage {
  struct Fork {
    /// It identifies the fork within the image.
    var lineage: Int
    var name: String
    /// The words of the `\topology` command; none for a standalone engine.
    var topology: [String]
    var host: HostImage
  }

  /// A ``ForkLayout`` with its hosts.
  struct Slot {
    var family: String
    /// The main fork comes first.
    var forks: [Fork] = []
    var current: Int
    var origin: Int
    var cluster: Int?
    var isClusterFromMain: Bool
  }

  struct Flow {
    var table: String
    /// The source, the stream and the targets.
    var families: [String]
    var isPaused: Bool
    /// False if it has stopped, or waits for another fork.
    var canContinue: Bool
  }

  var slots: [Slot] = []
  var flows: [Flow] = []
  var currentFamily: String
  var currentSession: String
  var isClockVirtual: Bool
  /// The time of a virtual clock, or the offset of a real one.
  var clockMilliseconds: Int64
  /// The number of settings that are left out, because they have a password.
  package var omittedCount = 0

  /// The images of the disks, in the order of the forks.
  package var disks: [DiskImage] { slots.flatMap(\.forks).map(\.host.files) }

  /// The families that hold changes, such as `sql` and `kv (raft)`.
  package var contents: [String] {
    slots.filter { $0.forks.contains(where: \.host.holdsChanges) }.map { slot in
      let kind = slot.forks.first { $0.lineage == slot.current }?.topology.first
      return slot.family + (kind.map { " (\($0))" } ?? "")
    }
  }

  /// The families whose standalone engine had state in memory that the image lacks.
  package var incompleteFamilies: [String] {
    slots.filter { $0.forks.contains { $0.topology.isEmpty && $0.host.statements == nil } }
      .map(\.family)
  }

  /// - Parameter earlier: the last image of the same workbench.
  package init(of workbench: Workbench, after earlier: WorkbenchImage? = nil) throws(EngineError) {
    currentFamily = workbench.current.family?.name ?? ""
    currentSession = workbench.current.sessionName
    let clock = workbench.clock
    isClockVirtual = clock.isVirtual
    clockMilliseconds = clock.isVirtual ? clock.nowMilliseconds : clock.offsetMilliseconds
    let earlierForks = earlier?.slots.flatMap(\.forks) ?? []
    for (family, live) in zip(workbench.families, workbench.engines.slots) where live.current != nil
    {
      let selection = live.layout.selection
      var slot = Slot(
        family: family.name, current: selection.current, origin: selection.origin,
        cluster: live.cluster?.lineage, isClusterFromMain: live.cluster?.isFromMain == true)
      for (name, host) in live.forks {
        let last = earlierForks.first { $0.lineage == host.lineage }?.host
        var image = try HostImage(of: host, after: last)
        omittedCount += image.removeStatements(where: workbench.passwords.isIn)
        omittedCount += image.revertSecretStates(to: last)
        let topology = host.cluster?.topology.settings ?? []
        slot.forks.append(Fork(lineage: host.lineage, name: name, topology: topology, host: image))
      }
      slots.append(slot)
    }
    let current = Set(workbench.engines.openHosts.map(\.lineage))
    flows = workbench.flows.running.map {
      Flow(
        table: $0.flow.table, families: $0.flow.families, isPaused: $0.isPaused,
        canContinue: $0.stopReason == nil && current.isSuperset(of: $0.lineages))
    }
  }

  // Everything but the disks, as bytes.

  package func encode(to bytes: inout [UInt8]) {
    bytes.append(text: currentFamily)
    bytes.append(text: currentSession)
    bytes.append(flag: isClockVirtual)
    bytes.append(number: clockMilliseconds)
    bytes.append(number: omittedCount)
    bytes.append(list: slots) { bytes, slot in
      bytes.append(text: slot.family)
      bytes.append(number: slot.current)
      bytes.append(number: slot.origin)
      bytes.append(optional: slot.cluster) { $0.append(number: $1) }
      bytes.append(flag: slot.isClusterFromMain)
      bytes.append(list: slot.forks) { bytes, fork in
        bytes.append(number: fork.lineage)
        bytes.append(text: fork.name)
        bytes.append(textList: fork.topology)
        fork.host.encode(to: &bytes)
      }
    }
    bytes.append(list: flows) { bytes, flow in
      bytes.append(text: flow.table)
      bytes.append(textList: flow.families)
      bytes.append(flag: flow.isPaused)
      bytes.append(flag: flow.canContinue)
    }
  }

  package init(from reader: inout RecordReader, disks: [DiskImage]) throws(RecordError) {
    (currentFamily, currentSession) = (try reader.text(), try reader.text())
    isClockVirtual = try reader.flag()
    (clockMilliseconds, omittedCount) = (try reader.number(), try reader.number())
    var disks = disks[...]
    for _ in 0..<(try reader.count()) {
      var slot = Slot(
        family: try reader.text(), current: try reader.number(), origin: try reader.number(),
        cluster: try reader.flag() ? reader.number(Int.self) : nil,
        isClusterFromMain: try reader.flag())
      for _ in 0..<(try reader.count()) {
        var fork = Fork(
          lineage: try reader.number(), name: try reader.text(), topology: try reader.textList(),
          host: try HostImage(from: &reader))
        guard let files = disks.popFirst() else { throw reader.makeError("a disk is missing") }
        fork.host.files = files
        slot.forks.append(fork)
      }
      slots.append(slot)
    }
    for _ in 0..<(try reader.count()) {
      let flow = Flow(
        table: try reader.text(), families: try reader.textList(), isPaused: try reader.flag(),
        canContinue: try reader.flag())
      guard !flow.families.isEmpty else { throw reader.makeError("a flow has no source") }
      flows.append(flow)
    }
  }
}

extension HostImage {
  /// Only its family can read a session's state, so one that may have a password stays as it was.
  /// - Returns: how many states it has replaced.
  fileprivate mutating func revertSecretStates(to earlier: HostImage?) -> Int {
    let secret = sessions.indices.filter { index in
      let state = sessions[index].savedState
      return state.withUnsafeBytes(SecretWords.firstRange) != nil
        && (PasswordField.isMentioned(in: state)
          || PasswordText.isIn(String(decoding: state, as: UTF8.self)))
    }
    for index in secret {
      sessions[index].savedState =
        earlier?.sessions.first { $0.name == sessions[index].name }?.savedState ?? []
    }
    return secret.count
  }

  /// - Returns: how many statements it has removed.
  fileprivate mutating func removeStatements(where isRemoved: (String) -> Bool) -> Int {
    var count = 0
    func remove(from statements: inout [String]) {
      count += statements.count
      statements.removeAll(where: isRemoved)
      count -= statements.count
    }
    if var own = statements {
      remove(from: &own)
      statements = own
    }
    for index in sessions.indices { remove(from: &sessions[index].restoreStatements) }
    return count
  }
}

extension WorkbenchImage {
  /// Changes whenever an image of the workbench may have changed, and is cheap to read.
  package struct Version: Equatable {
    private let step: UInt64
    private let isBusy: Bool
    /// Changes only with the data.
    package let data: [Int?]

    package init(of workbench: Workbench) {
      step = workbench.steps.last
      isBusy = workbench.engines.hasPausedStatements
      data = workbench.engines.openHosts.filter(\.holdsChanges).flatMap {
        [$0.engineNumber, $0.engine.changeCount]
      }
    }
  }
}
