import EngineAPI
import Rendering
import Storage
import TestKit
import Testing

/// The tree shown by the view tests. It has two levels, a running compaction and unsynced writes.
private struct ViewSubject {
  let tree: LSMTree

  init() throws {
    var options = LSMTreeOptions(name: "v")
    options.memtableSizeBytesMax = 4_000
    options.backgroundWork = .manual
    options.durability = .group
    var leveled = LeveledOptions()
    leveled.level1SizeBytesMax = 6_000
    leveled.tableSizeBytesMax = 1_500
    options.compaction = .leveled(leveled)
    tree = try LSMTree.open(on: MemoryDisk(), options: options)
    try fill()
  }

  private func fill() throws {
    var random = SeededRandom(seed: 3)
    for round in 0..<6 {
      for _ in 0..<40 {
        let key = Array("k\(100 + random.below(400))".utf8)
        if random.chance(1, in: 8) {
          try tree.delete(key)
        } else {
          try tree.put(key, Array("value of round \(round)".utf8))
        }
      }
      try tree.flush()
      if round == 3 { try tree.runDueWork() }
    }
    for number in 0..<10 { try tree.put(Array("k\(300 + number)".utf8), [1, 2, 3]) }
  }

  /// Returns the figure for a script command.
  func figure(_ command: String) throws -> Figure? {
    let words = command.split(separator: " ").map(String.init)
    let argument = words.count > 1 ? Array(words[1].utf8) : []
    switch words[0] {
    case "lsm": return tree.viewModel(subject: "cql:sensors").figure()
    case "get":
      _ = try tree.get(argument)
      return tree.lastReadPath.figure()
    case "compact":
      try tree.startFullCompaction()
      try tree.step(maxEntries: 60)
      return tree.viewModel(subject: "cql:sensors").figure()
    case "sstable":
      return try tree.tableViewModel(UInt64(words[1]) ?? 0, block: words.count > 2 ? 0 : nil)?
        .figure()
    case "bloom": return tree.bloomViewModel(argument).figure()
    case "wal": return try tree.logViewModel(subject: "cql:sensors", countMax: 4)?.figure()
    default: return nil
    }
  }
}

@Suite struct ViewTests {
  @Test(arguments: [MergeViewModel.Kind.flush, .compaction])
  func `a compaction playback ends with the output installed`(kind: MergeViewModel.Kind) throws {
    let tree = try ViewSubject().tree
    try tree.compact()
    let text: KeyText = { String(decoding: $0, as: UTF8.self) }
    let viewModel = tree.mergeViewModel(
      kind, subject: "t", target: nil, keyText: text, boundText: text, valueText: { text($1) },
      deleteText: { (text($0.start), "range tombstone") })
    let frames = try #require(viewModel.playback).frames
    #expect(frames.count == (kind == .flush ? 13 : 14))
    #expect(frames.last?.caption.contains("manifest") == true)
    let pictures = frames.map { Renderer(Presentation()).lines(of: $0.figure).joined() }
    #expect(pictures.map { $0.contains("writing") }.suffix(3) == [true, false, false])
    #expect(Set(pictures).count == pictures.count)
  }

  @Test(arguments: try GoldenScript.all())
  func `storage views match the golden scripts`(script: GoldenScript) throws {
    let subject = try ViewSubject()
    let renderer = Renderer(Presentation())
    try script.check { command in
      try subject.figure(command).map { renderer.lines(of: $0).joined(separator: "\n") }
        ?? "there is no such thing"
    }
  }
}
