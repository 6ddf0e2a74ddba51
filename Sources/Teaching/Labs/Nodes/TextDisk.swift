import EngineAPI
import JavaScript

/// The files of a `store` node. Names are durable at once, and contents once they are synced.
struct TextDisk: Equatable, Sendable {
  struct File: Equatable, Sendable {
    var synced = ""
    var unsynced = ""

    var sizeBytes: Int { synced.utf8.count + unsynced.utf8.count }
    var text: String { unsynced.isEmpty ? synced : synced + unsynced }
  }

  enum Call: String, CaseIterable {
    case append, sync, read, readAt, size, rename, remove, list

    var isChange: Bool { self == .append || self == .sync || self == .rename || self == .remove }

    /// The names of those that are strings.
    var parameters: [String] {
      switch self {
      case .append: ["file", "text"]
      case .rename: ["from", "to"]
      case .list: []
      default: ["file"]
      }
    }
  }

  var files: [String: File] = [:]
  var writtenBytes = 0
  var readBytes = 0
  var syncCount = 0

  var sizeBytes: Int { files.values.reduce(0) { $0 + $1.sizeBytes } }

  /// Keeps a prefix of each file's unsynced text.
  /// - Parameter corrupts: whether the text may instead be kept with one wrong digit.
  /// - Returns: a description of the damage to each file.
  mutating func losePower(seed: UInt64, corrupts: Bool) -> [String] {
    var random = SeededRandom(seed: seed)
    return files.sorted { $0.key < $1.key }.compactMap { name, file -> String? in
      let pending = Array(file.unsynced.unicodeScalars)
      guard !pending.isEmpty else { return nil }
      // Recovery code is most often wrong about a record that is nearly complete.
      let (count, part) = (pending.count, random.below(pending.count))
      let lengths = [0, 0, count, count, count - 1, max(0, count - 2), part, part]
      var kept = Array(pending.prefix(lengths[random.below(lengths.count)]))
      let digits = pending.indices.filter { Character(pending[$0]).isNumber }
      if corrupts, !digits.isEmpty, random.chance(1, in: 2) {
        let index = digits[random.below(digits.count)]
        kept = pending
        kept[index] = kept[index] == "1" ? "2" : "1"
      }
      let text = String(String.UnicodeScalarView(kept))
      files[name] = File(synced: file.synced + text)
      if kept.isEmpty { return "\(name) loses its unsynced \(file.unsynced.quoted)" }
      if kept == pending { return "\(name) keeps its unsynced text" }
      return pending.starts(with: kept)
        ? "\(name) keeps only \(text.quoted) of its unsynced text"
        : "the unsynced \(file.unsynced.quoted) in \(name) is corrupted to \(text.quoted)"
    }
  }
}

extension ScriptNode {
  func makeDisk(in realm: Realm) -> ScriptObject {
    let disk = ScriptObject(in: realm)
    for kind in TextDisk.Call.allCases {
      let method = realm.function(kind.rawValue) { [unowned self] call throws(ScriptError) in
        let count = kind.parameters.count
        let texts = (0..<count).compactMap { call[$0].string }
        guard texts.count == count else {
          throw call.realm.typeError(
            "disk.\(kind) needs strings for: \(kind.parameters.joined(separator: ", "))")
        }
        let numbers = kind == .readAt ? try Self.extent(of: call) : []
        func text() -> String {
          "\(kind)(\((texts.map(\.quoted) + numbers.map { "\($0)" }).joined(separator: ", ")))"
        }
        if kind.isChange { try run.willChangeDisk(kind, text()) }
        let result = try perform(kind, texts, numbers, in: call.realm)
        try run.countAction(sizeBytes: ((result.string ?? texts.last)?.utf8.count ?? 0) / 8)
        run.note(.detail, text())
        if kind.isChange { run.log?.addDiskChange(kind, texts) }
        return result
      }
      disk.define(kind.rawValue, .object(method))
    }
    return disk
  }

  /// The offset and the length of a partial read.
  private static func extent(of call: Invocation) throws(ScriptError) -> [Int] {
    let numbers = [call[1], call[2]].compactMap(\.number).filter { $0 >= 0 }
    guard numbers.count == 2 else {
      throw call.realm.rangeError("disk.readAt needs an offset and a length that are not negative")
    }
    return numbers.map { Int(min($0, 1e9)) }
  }

  private func perform(_ kind: TextDisk.Call, _ texts: [String], _ numbers: [Int], in realm: Realm)
    throws(ScriptError) -> ScriptValue
  {
    let name = texts.first ?? ""
    switch kind {
    case .append:
      run.disk.writtenBytes += texts[1].utf8.count
      run.disk.files[name, default: .init()].unsynced += texts[1]
      if run.disk.files.count > 2000 || run.disk.files[name]?.sizeBytes ?? 0 > 1 << 20 {
        throw realm.rangeError("the disk is full: it holds 2,000 files of up to 1 MiB")
      }
    case .sync:
      run.disk.syncCount += 1
      let pending = run.disk.files[name]?.unsynced ?? ""
      run.disk.files[name]?.synced += pending
      run.disk.files[name]?.unsynced = ""
    case .size: return .number(Double(run.disk.files[name]?.text.utf16.count ?? 0))
    case .read, .readAt:
      var text = run.disk.files[name]?.text ?? ""
      if kind == .readAt {
        let part = text.utf16.dropFirst(numbers[0]).prefix(numbers[1])
        text = String(part) ?? String(decoding: part, as: UTF16.self)
      }
      run.disk.readBytes += text.utf8.count
      return .string(text)
    case .rename:
      guard let file = run.disk.files.removeValue(forKey: name) else {
        throw realm.typeError("disk.rename: there is no file \(name.quoted)")
      }
      run.disk.files[texts[1]] = file
    case .remove: run.disk.files[name] = nil
    case .list: return .object(try realm.array(run.disk.files.keys.sorted().map { .string($0) }))
    }
    return .undefined
  }
}
