import EngineAPI

/// Simulates an NFA over one text, advancing all active states one character at a time.
///
/// **Source:** K. Thompson, "Regular Expression Search Algorithm", 1968.
struct AutomatonMatcher {
  let text: [UInt32]
  /// For back references and word boundaries.
  let options: RegularExpression.Options
  var stepCount = 0
  /// The work stack for epsilon closures, reused to avoid allocations.
  private var pendingStates: [Int32] = []
  private let budget: StatementBudget?

  init(text: [UInt32], options: RegularExpression.Options, budget: StatementBudget?) {
    self.text = text
    self.options = options
    self.budget = budget
  }

  /// A set of NFA states in insertion order.
  ///
  /// Invariant: `origins` is ascending, because states inherit the order of their predecessors and
  /// new matches are appended last. So if several matches reach a state, the leftmost one wins.
  private struct StateList {
    var states: [Int32] = []
    /// For each state, the start offset of the match that reached it.
    var origins: [Int] = []
    /// The start offset of the match that reached the accept state.
    var acceptedOrigin = 0
    /// For each state, the generation in which it was last added.
    var marks: [Int32]
    var generation: Int32 = 1

    init(count: Int) { marks = [Int32](repeating: 0, count: count) }

    mutating func clear() {
      states.removeAll(keepingCapacity: true)
      origins.removeAll(keepingCapacity: true)
      generation += 1
    }

    mutating func removeOrigins(from first: Int) {
      while let last = origins.last, last >= first {
        origins.removeLast()
        states.removeLast()
      }
    }
  }

  private mutating func countSteps(_ steps: Int) throws(RegularExpressionError) {
    let before = stepCount
    stepCount += steps
    if before >> 16 != stepCount >> 16, let stop = budget?.poll() { throw .stopped(stop) }
    if stepCount > RegularExpression.stepCountMax {
      throw .tooManySteps
    }
  }

  /// The offsets at which a pass may start a match.
  private enum Starts {
    case everywhere, none
    case once(Int)
    /// One flag per text offset, starting at `base`.
    case flagged([Bool], base: Int)

    func contains(_ offset: Int) -> Bool {
      switch self {
      case .everywhere: true
      case .none: false
      case .once(let start): offset == start
      case .flagged(let flags, let base): flags[offset - base]
      }
    }

    /// Whether the pass ends once no state is active, because no later match can start.
    var stopsWhenEmpty: Bool {
      switch self {
      case .once, .none: true
      case .everywhere, .flagged: false
      }
    }

    /// Whether only the leftmost match is kept when there are several.
    var keepsLeftmostOnly: Bool {
      switch self {
      case .everywhere, .none: true
      case .once, .flagged: false
      }
    }
  }

  /// Whether a match starts at or after `start`.
  mutating func hasMatch(_ program: AutomatonProgram, from start: Int)
    throws(RegularExpressionError) -> Bool
  {
    var found = false
    try run(program, from: start, limit: text.count, .everywhere) { _, _ in
      found = true
      return false
    }
    return found
  }

  /// The start offset of the leftmost match at or after `start`.
  mutating func firstStart(_ program: AutomatonProgram, from start: Int)
    throws(RegularExpressionError) -> Int?
  {
    var first: Int?
    try run(program, from: start, limit: text.count, .everywhere) { _, origin in
      first = origin
      return true
    }
    return first
  }

  /// The end offset of the longest or shortest match that begins at `start`.
  mutating func end(_ program: AutomatonProgram, from start: Int, isShortest: Bool)
    throws(RegularExpressionError) -> Int?
  {
    var end: Int?
    try run(program, from: start, limit: text.count, .once(start)) { offset, _ in
      end = offset
      return !isShortest
    }
    return end
  }

  /// The end offsets of all matches that begin at `start`, in ascending order.
  mutating func ends(_ program: AutomatonProgram, from start: Int, limit: Int)
    throws(RegularExpressionError) -> [Int]
  {
    var result: [Int] = []
    try run(program, from: start, limit: limit, .once(start)) { offset, _ in
      result.append(offset)
      return true
    }
    return result
  }

  /// Flags each offset at which a match can start and then end at an offset flagged in `ends`.
  /// - Parameter base: the offset of the first flag, which is also the leftmost allowed start.
  mutating func starts(_ reversed: AutomatonProgram, before ends: [Bool], base: Int)
    throws(RegularExpressionError) -> [Bool]
  {
    var result = [Bool](repeating: false, count: ends.count)
    let last = base + ends.count - 1
    try run(reversed, from: last, limit: base, .flagged(ends, base: base)) { offset, _ in
      result[offset - base] = true
      return true
    }
    return result
  }

  /// Runs one pass from `start` to `limit`, backward if the program is reversed.
  ///
  /// In an unanchored search, finding a match discards all candidates that did not start before it.
  /// - Parameter accepted: called with the end and start of each match; returns false to stop.
  private mutating func run(
    _ program: AutomatonProgram, from start: Int, limit: Int, _ starts: Starts,
    accepted: (_ end: Int, _ origin: Int) -> Bool
  ) throws(RegularExpressionError) {
    var current = StateList(count: program.instructions.count)
    var next = current
    var offset = start
    var starts = starts
    while true {
      if starts.contains(offset) { try add(0, from: offset, to: &current, program, offset) }
      let hasAccepted =
        current.marks[program.instructions.count - 1] == current.generation
      if hasAccepted {
        guard accepted(offset, current.acceptedOrigin) else { return }
        if starts.keepsLeftmostOnly {
          current.removeOrigins(from: current.acceptedOrigin)
          starts = .none
        }
      }
      if offset == limit || current.states.isEmpty && starts.stopsWhenEmpty { return }
      let scalar = text[program.isReversed ? offset - 1 : offset]
      offset += program.isReversed ? -1 : 1
      try countSteps(current.states.count + 1)
      for (state, origin) in zip(current.states, current.origins) {
        if case .set(let index) = program.instructions[Int(state)],
          program.sets[index].contains(scalar)
        {
          try add(state + 1, from: origin, to: &next, program, offset)
        }
      }
      swap(&current, &next)
      next.clear()
    }
  }

  /// Adds a state and its epsilon closure to `list`.
  private mutating func add(
    _ first: Int32, from origin: Int, to list: inout StateList, _ program: AutomatonProgram,
    _ offset: Int
  ) throws(RegularExpressionError) {
    // Lookarounds reenter this function, so only stack entries above `base` belong to this call.
    let base = pendingStates.count
    pendingStates.append(first)
    while pendingStates.count > base, let state = pendingStates.popLast() {
      if list.marks[Int(state)] == list.generation { continue }
      list.marks[Int(state)] = list.generation
      stepCount += 1
      switch program.instructions[Int(state)] {
      case .set:
        list.states.append(state)
        list.origins.append(origin)
      case .split(let a, let b):
        pendingStates.append(Int32(b))
        pendingStates.append(Int32(a))
      case .jump(let target): pendingStates.append(Int32(target))
      case .condition(let condition):
        if holds(condition, offset) { pendingStates.append(state + 1) }
      case .lookaround(let index):
        if try holds(program.lookarounds[index], offset) { pendingStates.append(state + 1) }
      case .accept: list.acceptedOrigin = origin
      }
    }
  }

  private mutating func holds(_ look: AutomatonProgram.Lookaround, _ offset: Int)
    throws(RegularExpressionError) -> Bool
  {
    var found = false
    try run(
      look.program, from: offset, limit: look.isLookbehind ? 0 : text.count, .once(offset)
    ) { _, _ in
      found = true
      return false
    }
    return found != look.isNegated
  }

  private func isWord(_ offset: Int) -> Bool {
    guard text.indices.contains(offset) else { return false }
    return (options.isUnicode ? .wordCharacters : Self.wordSet).contains(text[offset])
  }

  private static let wordSet = ScalarSet([48...57, 65...90, 97...122, 95...95])

  private func holds(_ condition: RegularExpressionNode.Condition, _ offset: Int) -> Bool {
    switch condition {
    case .textStart: offset == 0
    case .textEnd: offset == text.count
    case .lineStart: offset == 0 || text[offset - 1] == ScalarSet.newline
    case .lineEnd: offset == text.count || text[offset] == ScalarSet.newline
    case .wordStart: !isWord(offset - 1) && isWord(offset)
    case .wordEnd: isWord(offset - 1) && !isWord(offset)
    case .wordBoundary: isWord(offset - 1) != isWord(offset)
    case .notWordBoundary: isWord(offset - 1) == isWord(offset)
    }
  }
}
