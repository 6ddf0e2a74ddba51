/// A regular expression compiled to a nondeterministic finite automaton (NFA).
///
/// A back reference is replaced by its group's pattern, so the NFA may accept too much.
/// ``Dissector`` then checks the captured text.
struct AutomatonProgram: Sendable {
  enum Instruction: Sendable {
    /// Consumes one character that is in the given set.
    case set(Int)
    case split(Int, Int)
    case jump(Int)
    case condition(RegularExpressionNode.Condition)
    /// Tests a lookahead or lookbehind with a separate automaton.
    case lookaround(Int)
    case accept
  }

  struct Lookaround: Sendable {
    var program: AutomatonProgram
    var isLookbehind: Bool
    var isNegated: Bool
  }

  /// Like PostgreSQL, reject an expression as too complex when its automaton gets too large.
  static let instructionCountMax = 50_000
  /// Limits compile time: empty subexpressions emit no instructions but still take time to repeat.
  private static let partCountMax = 500_000

  private(set) var instructions: [Instruction] = []
  private(set) var sets: [ScalarSet] = []
  private(set) var lookarounds: [Lookaround] = []
  /// Whether the program scans the text backward, as a lookbehind does.
  let isReversed: Bool
  /// The possible first characters of a match; nil if unknown or if the match can be empty.
  private(set) var firstSet: ScalarSet?

  private let groups: [Int: RegularExpressionNode]
  /// The number of syntax nodes compiled so far, including those in lookarounds.
  private var partCount: Int

  /// - Parameter partCount: the number of nodes already compiled by the enclosing automaton.
  /// - Throws: 2201B if it gets too large.
  init(
    _ node: RegularExpressionNode, groups: [Int: RegularExpressionNode], isReversed: Bool = false,
    partCount: Int = 0
  ) throws(RegularExpressionError) {
    self.partCount = partCount
    self.groups = groups
    self.isReversed = isReversed
    try add(node)
    instructions.append(.accept)
    firstSet = startingSet()
  }

  func mayStart(with scalar: UInt32?) -> Bool {
    guard let firstSet else { return true }
    return scalar.map { firstSet.contains($0) } ?? false
  }

  private static let tooComplex = RegularExpressionError.invalid(
    "regular expression is too complex")

  private mutating func emit(_ instruction: Instruction) throws(RegularExpressionError) {
    if instructions.count >= Self.instructionCountMax { throw Self.tooComplex }
    instructions.append(instruction)
  }

  private mutating func add(_ node: RegularExpressionNode) throws(RegularExpressionError) {
    partCount += 1
    if partCount > Self.partCountMax { throw Self.tooComplex }
    switch node {
    case .empty: break
    case .set(let set):
      // Patterns often repeat a character, so reuse an identical set.
      let index = sets.lastIndex(of: set) ?? sets.count
      if index == sets.count { sets.append(set) }
      try emit(.set(index))
    case .sequence(let parts):
      for part in isReversed ? parts.reversed() : parts { try add(part) }
    case .choice(let parts): try addChoice(parts)
    case .repetition(let inner, let min, let max, _): try addRepetition(inner, min, max)
    case .group(let inner, _): try add(inner)
    case .reference(let index): if let group = groups[index] { try add(group) }
    case .condition(let condition): try emit(.condition(condition))
    case .lookaround(let inner, let isBehind, let isNegated):
      let program = try AutomatonProgram(
        inner, groups: groups, isReversed: isBehind, partCount: partCount)
      partCount = program.partCount
      lookarounds.append(Lookaround(program: program, isLookbehind: isBehind, isNegated: isNegated))
      try emit(.lookaround(lookarounds.count - 1))
    }
  }

  private mutating func addChoice(_ parts: [RegularExpressionNode]) throws(RegularExpressionError) {
    var jumps: [Int] = []
    for (index, part) in parts.enumerated() {
      if index == parts.count - 1 {
        try add(part)
      } else {
        let split = instructions.count
        try emit(.split(split + 1, 0))
        try add(part)
        jumps.append(instructions.count)
        try emit(.jump(0))
        instructions[split] = .split(split + 1, instructions.count)
      }
    }
    for jump in jumps { instructions[jump] = .jump(instructions.count) }
  }

  private mutating func addRepetition(_ inner: RegularExpressionNode, _ min: Int, _ max: Int)
    throws(RegularExpressionError)
  {
    for _ in 0..<min { try add(inner) }
    if max == RegularExpressionNode.unlimited {
      let split = instructions.count
      try emit(.split(split + 1, 0))
      try add(inner)
      try emit(.jump(split))
      instructions[split] = .split(split + 1, instructions.count)
    } else if max > min {
      var splits: [Int] = []
      for _ in min..<max {
        splits.append(instructions.count)
        try emit(.split(instructions.count + 1, 0))
        try add(inner)
      }
      for split in splits { instructions[split] = .split(split + 1, instructions.count) }
    }
  }

  /// Computes the characters accepted by the epsilon closure of the start state.
  private func startingSet() -> ScalarSet? {
    var seen = [Bool](repeating: false, count: instructions.count)
    var open = [0]
    var ranges: [ClosedRange<UInt32>] = []
    while let state = open.popLast() {
      if seen[state] { continue }
      seen[state] = true
      switch instructions[state] {
      case .set(let index): ranges += sets[index].ranges
      case .split(let a, let b): open += [a, b]
      case .jump(let target): open.append(target)
      case .condition, .lookaround: open.append(state + 1)
      case .accept: return nil
      }
    }
    return ScalarSet(ranges)
  }
}
