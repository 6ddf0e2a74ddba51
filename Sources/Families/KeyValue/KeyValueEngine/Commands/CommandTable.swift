/// The command table, with case-insensitive lookup by name.
final class CommandTable: Sendable {
  static let shared = CommandTable(groups.flatMap { $0 })

  /// The command list of each file in `Commands/`. Add a new file's list here.
  private static let groups: [[Command]] = [
    strings, bits, hyperLogLogs, expiry, keys, transactions, publishSubscribe,
    connection, server,
    lists, sets, hashes, sorting,
    sortedSets, geo, streams, scripting,
  ]

  let commands: [Command]
  /// For each command, whether a ``PipelineReader`` accepts it.
  let isPipelined: [Bool]
  /// An open-addressing hash table keyed by lowercase name.
  private let slots: [Slot]
  private let mask: Int

  private struct Slot {
    var key: UInt64 = 0
    /// Negative if the slot is empty.
    var index: Int32 = -1
    var nameCount: Int32 = 0
  }

  init(_ commands: [Command]) {
    self.commands = commands
    isPipelined = commands.map {
      !$0.flags.isDisjoint(with: [.write, .readOnly])
        && $0.flags.isDisjoint(with: [.blocking, .executionUnit, .notQueued, .admin])
    }
    var slotCount = 64
    while slotCount < commands.count * 3 { slotCount *= 2 }
    mask = slotCount - 1
    var slots = [Slot](repeating: Slot(), count: slotCount)
    for (index, command) in commands.enumerated() {
      let name = Array(command.name.utf8)
      let key = withWord(name, Self.key)
      var slot = Self.hash(key) & (slotCount - 1)
      while slots[slot].index >= 0 { slot = (slot + 1) & (slotCount - 1) }
      slots[slot] = Slot(key: key, index: Int32(index), nameCount: Int32(name.count))
    }
    self.slots = slots
  }

  /// The index of a command; nil if there is no such command.
  @inline(__always)
  func index(of name: Word) -> Int? {
    guard name.count <= 32 else { return nil }
    let key = Self.key(name)
    var position = Self.hash(key) & mask
    while true {
      let slot = slots[position]
      if slot.index < 0 { return nil }
      if slot.key == key, Int(slot.nameCount) == name.count,
        name.count <= 8 || isName(name, of: commands[Int(slot.index)])
      {
        return Int(slot.index)
      }
      position = (position + 1) & mask
    }
  }

  func command(_ name: Word) -> Command? { index(of: name).map { commands[$0] } }

  /// The last eight bytes of a name in lowercase, which for most commands is the whole name.
  private static func key(_ name: Word) -> UInt64 {
    var key: UInt64 = 0
    for index in 0..<name.count { key = key &<< 8 | UInt64(lowercased(name[index])) }
    return key
  }

  private static func hash(_ key: UInt64) -> Int { Int((key &* 0x9E37_79B9_7F4A_7C15) >> 40) }

  private static func lowercased(_ byte: UInt8) -> UInt8 { byte &- 0x41 < 26 ? byte | 0x20 : byte }

  private func isName(_ name: Word, of command: Command) -> Bool {
    command.name.utf8.elementsEqual(name) { $0 == Self.lowercased($1) }
  }
}
