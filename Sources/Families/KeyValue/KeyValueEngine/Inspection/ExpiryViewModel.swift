import Containers
import EngineAPI

/// `\view kv.expiry [DB]`: the keys and hash fields with a TTL, soonest to expire first.
struct ExpiryViewModel: ViewModel {
  static let keysShownMax = 10
  /// A shorter TTL is drawn as a warning.
  private static let soonMilliseconds: Int64 = 10_000

  struct Key: Equatable, Sendable {
    var key: String
    var type: String
    var remainingMilliseconds: Int64
    /// Set if this is a field of the hash `key`.
    var field: String?

    /// A prediction of when the key or field expires.
    func claim(after start: [Experiment.Step], _ bound: MemoryLimit) -> Claim {
      // Use HEXISTS for a field, because HPTTL would return an array.
      let query = field.map { "HEXISTS \(key) \($0)" } ?? "PTTL \(key)"
      let missing = field == nil ? "-2" : "0"
      let name = (field.map { "field \(QuotedBytes.short($0)) of " } ?? "") + QuotedBytes.short(key)
      guard remainingMilliseconds > 0 else {
        return Claim(
          "\(name) has expired, so commands treat it as missing",
          shownBy: start + [.run(query, due: missing)])
      }
      let time = ExpiryViewModel.duration(remainingMilliseconds)
      return Claim(
        "\(name) expires in \(time), whether or not it is read"
          + (bound.evictsExpiring ? "; it may be evicted sooner" : ""),
        shownBy: start + [
          Experiment.Step(.pass(milliseconds: remainingMilliseconds - 1)),
          .run(query, due: "1"), Experiment.Step(.pass(milliseconds: 1)),
          .run(query, due: missing),
        ])
    }
  }

  var databaseIndex: Int
  var keyCount: Int
  var expiringCount: Int
  var expiredCount: Int
  var expiringFieldCount: Int
  /// The keys and fields that expire first.
  var next: [Key]
  var bound: MemoryLimit

  func figure() -> Figure {
    let longest = max(next.map(\.remainingMilliseconds).max() ?? 1, 1)
    let rows = next.map { key in
      let left = key.remainingMilliseconds
      let role = Self.role(left)
      return FigureTable.Row(
        styled: [
          FigureText(KeyspaceViewModel.label(key.key)),
          FigureText(key.field.map { "field \(KeyspaceViewModel.label($0))" } ?? key.type, .dim),
          FigureText(left > 0 ? Self.duration(left) : "expired", role),
          .bar(Double(left) / Double(longest), columns: 16, role),
        ], item: key.key)
    }
    let table = FigureTable(
      Self.headings, rows: rows, omittedCount: expiringCount + expiringFieldCount - next.count,
      omittedWhat: expiringFieldCount == 0 ? "keys with a TTL" : "keys and fields with a TTL")
    let empty = Figure.text("No keys have a TTL. Try SET session abc EX 60.")
    return .panel(panel(body: next.isEmpty ? empty : .table(table)))
  }

  static var headings: [FigureTable.Heading] {
    [.init("key"), .init("type", isOptional: true), .ttl, .init("", isOptional: true)]
  }

  static func role(_ remainingMilliseconds: Int64) -> Figure.Role {
    remainingMilliseconds <= 0 ? .bad : remainingMilliseconds < soonMilliseconds ? .warning : .good
  }

  func panel(body: Figure) -> Figure.Panel {
    Figure.Panel(
      title: "expiry", subject: "kv:db\(databaseIndex)",
      facts: [
        "\(expiringCount) of \(counted(keyCount, "key")) with a TTL", "\(expiredCount) expired",
      ] + (expiringFieldCount == 0 ? [] : ["\(counted(expiringFieldCount, "field")) with a TTL"]),
      body: body, claim: claim,
      keys: [
        .init("t", "TTL", "EXPIRE {} ", isDraft: true),
        .init("p", "persist", "PERSIST {}", isDraft: true),
        .init("w", "wait 10 s", "\\advance 10s"),
      ])
  }

  var claim: Claim? {
    if bound.isEvictionDue { return bound.claim }
    let start = Experiment.Step.selecting(databaseIndex)
    if let first = next.first { return first.claim(after: start, bound) }
    guard keyCount > 0 else {
      return Claim(
        "the database is empty, so there are no keys to expire",
        shownBy: start + [.run("DBSIZE", due: "0")])
    }
    if bound.evictsAll {
      return Claim(
        "no keys have a TTL, but \(bound.policy) will evict keys when memory is full",
        shownBy: start + [.run("CONFIG SET maxmemory 1"), .run("DBSIZE", due: "0")])
    }
    return Claim(
      keyCount == 1
        ? "the only key has no TTL, so it will remain until it is deleted"
        : "the \(keyCount) keys have no TTL, so they will remain until they are deleted",
      shownBy: start + [
        Experiment.Step(.pass(milliseconds: 1000 * 86_400_000)),
        .run("DBSIZE", due: "\(keyCount)"),
      ])
  }

  static func duration(_ milliseconds: Int64) -> String {
    switch milliseconds {
    case ..<10_000: "\(milliseconds) ms"
    case ..<600_000: "\(milliseconds / 1000) s"
    case ..<36_000_000: "\(milliseconds / 60_000) min"
    case ..<864_000_000: "\(milliseconds / 3_600_000) h"
    default: "\(milliseconds / 86_400_000) d"
    }
  }
}

extension ExpiryViewModel {
  init(_ keyspace: Keyspace, databaseIndex: Int, now: Int64) {
    let database = keyspace.databases[databaseIndex].pointee
    self.databaseIndex = databaseIndex
    keyCount = database.table.count
    expiringCount = database.expiries.count
    expiredCount = keyspace.statistics.pointee.expiredKeys
    bound = MemoryLimit(keyspace)
    let hashes = database.expiringHashes.elements
    expiringFieldCount = hashes.reduce(0) { $0 + ExpiringHash(payload: $1.payload).queue.count }
    let keys = database.expiries.soonest(Self.keysShownMax).map { entry in
      Key(
        key: QuotedBytes.plain(entry.key.copied), type: entry.typeName,
        remainingMilliseconds: (entry.expiry ?? now) - now)
    }
    let first = hashes.heapTop(Self.keysShownMax) { ExpiringHash(payload: $0.payload).nextExpiry }
    let fields = first.flatMap { entry in
      // A field that outlives its key expires with it.
      let keyExpiry = entry.expiry ?? .max
      return ExpiringHash(payload: entry.payload).queue.soonest(Self.keysShownMax).map { field in
        Key(
          key: QuotedBytes.plain(entry.key.copied), type: entry.typeName,
          remainingMilliseconds: min(field.expiry ?? now, keyExpiry) - now,
          field: QuotedBytes.plain(field.key.copied))
      }
    }
    next = Array(
      (keys + fields).sorted { $0.remainingMilliseconds < $1.remainingMilliseconds }
        .prefix(Self.keysShownMax))
  }
}

extension ExpiryQueue {
  /// The entries that expire first, soonest first.
  func soonest(_ limit: Int) -> [Entry] { entries.heapTop(limit) { $0.expiry ?? .max } }
}

extension [Entry] {
  /// The first entries of a binary heap, in order. It visits only the top of the heap.
  func heapTop(_ limit: Int, by time: (Entry) -> Int64) -> [Entry] {
    var result: [Entry] = []
    var candidates = isEmpty ? [] : [0]
    while result.count < limit {
      let position = candidates.indices.min {
        time(self[candidates[$0]]) < time(self[candidates[$1]])
      }
      guard let position else { break }
      let index = candidates.remove(at: position)
      result.append(self[index])
      candidates += [2 * index + 1, 2 * index + 2].filter { $0 < count }
    }
    return result
  }
}
