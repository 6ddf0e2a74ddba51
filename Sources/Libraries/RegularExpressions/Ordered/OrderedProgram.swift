/// A pattern as instructions that are tried one way after the other.
struct OrderedProgram: Sendable {
  enum Instruction: Sendable {
    /// Takes one character of a set, forwards or backwards.
    case set(Int, isBackward: Bool)
    /// Tries the first way, then the second.
    case split(Int, Int)
    case jump(Int)
    /// Notes the place as a group's start (even) or end (odd).
    case save(Int)
    /// Forgets what groups matched the turn before.
    case clear(Range<Int>)
    case condition(RegularExpressionNode.Condition)
    case reference(Int, isBackward: Bool)
    /// What follows up to `end` must match from here, or must not.
    case look(end: Int, isNegated: Bool)
    /// Notes where a turn begins; the turn must not end there.
    case mark(Int)
    case checkMark(Int)
    case accept
  }

  static let instructionCountMax = 50_000

  private(set) var instructions: [Instruction] = []
  private(set) var sets: [ScalarSet] = []
  let groupCount: Int
  let ignoresCase: Bool
  private(set) var hasReferences = false
  private(set) var markCount = 0
  /// Characters that a match may start with; nil if that isn't known.
  private(set) var firstSet: ScalarSet?
  private var isBackward = false

  private let names: [String: Int]

  init(_ tree: OrderedNode, groupCount: Int, names: [String: Int], ignoresCase: Bool)
    throws(RegularExpressionFault)
  {
    self.groupCount = groupCount
    self.names = names
    self.ignoresCase = ignoresCase
    try add(tree)
    instructions.append(.accept)
    for instruction in instructions {
      switch instruction {
      case .save, .clear, .mark: continue
      case .set(let index, isBackward: false): firstSet = sets[index]
      default: break
      }
      break
    }
  }

  func mayStart(with scalar: UInt32?) -> Bool {
    guard let firstSet else { return true }
    return scalar.map { firstSet.contains($0) } ?? false
  }

  private mutating func emit(_ instruction: Instruction) throws(RegularExpressionFault) {
    if instructions.count >= Self.instructionCountMax {
      throw .invalid("Regular expression too large")
    }
    instructions.append(instruction)
  }

  private mutating func add(_ node: OrderedNode) throws(RegularExpressionFault) {
    switch node {
    case .empty: break
    case .set(let set):
      let index = sets.lastIndex(of: set) ?? sets.count
      if index == sets.count { sets.append(set) }
      try emit(.set(index, isBackward: isBackward))
    case .sequence(let parts):
      for part in isBackward ? parts.reversed() : parts { try add(part) }
    case .choice(let parts): try addChoice(parts)
    case .repetition(let inner, let min, let max, let isLazy, let groups):
      try addRepetition(inner, min, max, isLazy, groups)
    case .group(let inner, let index):
      try emit(.save(isBackward ? 2 * index + 1 : 2 * index))
      try add(inner)
      try emit(.save(isBackward ? 2 * index : 2 * index + 1))
    case .reference(let index):
      hasReferences = true
      try emit(.reference(index, isBackward: isBackward))
    case .namedReference(let name):
      guard let index = names[name] else { throw .invalid("Invalid named capture referenced") }
      try add(.reference(index))
    case .condition(let condition): try emit(.condition(condition))
    case .look(let inner, let isBehind, let isNegated):
      let outer = isBackward
      let place = instructions.count
      try emit(.look(end: 0, isNegated: isNegated))
      isBackward = isBehind
      try add(inner)
      isBackward = outer
      try emit(.accept)
      instructions[place] = .look(end: instructions.count, isNegated: isNegated)
    }
  }

  private mutating func addChoice(_ parts: [OrderedNode]) throws(RegularExpressionFault) {
    var jumps: [Int] = []
    for (index, part) in parts.enumerated() {
      guard index < parts.count - 1 else {
        try add(part)
        break
      }
      let split = instructions.count
      try emit(.split(split + 1, 0))
      try add(part)
      jumps.append(instructions.count)
      try emit(.jump(0))
      instructions[split] = .split(split + 1, instructions.count)
    }
    for jump in jumps { instructions[jump] = .jump(instructions.count) }
  }

  private mutating func addRepetition(
    _ inner: OrderedNode, _ min: Int, _ max: Int, _ isLazy: Bool, _ groups: Range<Int>
  ) throws(RegularExpressionFault) {
    func turn(_ program: inout OrderedProgram) throws(RegularExpressionFault) {
      if !groups.isEmpty { try program.emit(.clear(groups)) }
      try program.add(inner)
    }
    for _ in 0..<min { try turn(&self) }
    var splits: [Int] = []
    let count = max == .max ? 1 : max - min
    for _ in 0..<Swift.max(0, count) {
      splits.append(instructions.count)
      try emit(.split(0, 0))
      let mark = markCount
      markCount += 1
      try emit(.mark(mark))
      try turn(&self)
      try emit(.checkMark(mark))
    }
    if max == .max, let first = splits.first { try emit(.jump(first)) }
    let end = instructions.count
    for split in splits {
      instructions[split] = isLazy ? .split(end, split + 1) : .split(split + 1, end)
    }
  }
}
