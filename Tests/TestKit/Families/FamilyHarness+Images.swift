import EngineAPI
import EngineHost
import Testing

/// Checks of the state that `\undo` depends on.
extension FamilyHarness {
  /// Checks that neither taking an image after `setup` nor opening it changes later results.
  public static func checkImage(
    _ family: Family, after setup: [String], keeps lines: [String],
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let (plain, imaged) = (try FamilyHarness(family), try FamilyHarness(family))
    for line in setup { _ = (plain.run(line), imaged.run(line)) }
    imaged.host.takeImage()
    let start = imaged.host.journal.end
    #expect(start.event == 0, "no image was taken", sourceLocation: sourceLocation)
    let expected = lines.map(plain.run)
    #expect(lines.map(imaged.run) == expected, sourceLocation: sourceLocation)
    try imaged.host.rewind(to: start)
    #expect(lines.map(imaged.run) == expected, sourceLocation: sourceLocation)
  }

  /// Checks that the digest of a random write depends on the seed, and is the same in a reseeded
  /// engine as in one that was opened from its image.
  public static func checkDigest(
    _ family: Family, after setup: [String] = [], of statement: String,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    func digest(seed: UInt64, reopens: Bool) throws -> UInt64 {
      let budget = StatementBudget(interrupt: InterruptFlag())
      func open(_ disk: MemoryDisk, seed: UInt64) throws -> any Engine {
        try family.open(Environment(time: VirtualClock(), disk: disk, budget: budget, seed: seed))
      }
      let disk = MemoryDisk()
      let original = try open(disk, seed: 1)
      let session = try original.openSession(named: "setup")
      for line in setup { _ = try session.execute(line) }
      try original.flushBuffers()
      original.reseed(seed)
      let engine = reopens ? try open(MemoryDisk(disk.image()), seed: seed) : original
      defer { withExtendedLifetime((original, engine)) {} }
      budget.writeDigest = 0
      _ = try engine.openSession(named: "main").execute(statement)
      return budget.writeDigest
    }
    let expected = try digest(seed: 2, reopens: false)
    let (reopened, other) = (try digest(seed: 2, reopens: true), try digest(seed: 3, reopens: true))
    #expect(reopened == expected && other != expected, sourceLocation: sourceLocation)
  }

  /// Runs a line, and returns whether `\undo` would count it as a step.
  public func countsAsChange(_ line: String) -> Bool {
    let count = host.engine.changeCount
    _ = run(line)
    return host.engine.changeCount != count
  }
}
