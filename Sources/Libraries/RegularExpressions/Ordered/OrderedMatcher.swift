import Core

/// Tries the ways through a program, each as far as it goes.
struct OrderedMatcher {
  /// From so many steps on, states that failed are remembered.
  private static let freeStepCount = 4096
  private static let memorySizeMax = 1 << 31

  /// What is done when a way ends: another one, or something taken back.
  private enum Return {
    case branch(Int, place: Int)
    case restore(Int, value: Int)
    case restoreMark(Int, value: Int)
  }

  private let program: OrderedProgram
  private let text: [UInt32]
  private let budget: StatementBudget?
  /// Starts and ends of the groups, the whole match first; -1 for none.
  private var saved: [Int]
  private var marks: [Int]
  private var stepCount = 0
  /// A lookaround may succeed at the same place again, so nothing is remembered in it.
  private var lookDepth = 0
  /// A bit for each instruction at each place; empty until it pays.
  private var failed: [UInt64] = []

  init(_ program: OrderedProgram, _ text: [UInt32], _ budget: StatementBudget?) {
    self.program = program
    self.text = text
    self.budget = budget
    saved = [Int](repeating: -1, count: 2 * (program.groupCount + 1))
    marks = [Int](repeating: -1, count: program.markCount)
  }

  mutating func match(at start: Int) throws(RegularExpressionFault) -> [Range<Int>?]? {
    for index in saved.indices { saved[index] = -1 }
    guard let end = try run(from: 0, at: start) else { return nil }
    var groups: [Range<Int>?] = [start..<end]
    for index in 1..<program.groupCount + 1 {
      let (first, last) = (saved[2 * index], saved[2 * index + 1])
      groups.append(first >= 0 && last >= first ? first..<last : nil)
    }
    return groups
  }

  /// - Returns: whether the state is new.
  private mutating func visit(_ instruction: Int, _ place: Int) throws(RegularExpressionFault)
    -> Bool
  {
    stepCount += 1
    if stepCount & 0xFFFF == 0, let stop = budget?.poll(taking: 0) { throw .stopped(stop) }
    guard stepCount > Self.freeStepCount else { return true }
    if program.hasReferences || lookDepth > 0 {
      if stepCount > OrderedExpression.stepCountMax { throw .tooManySteps }
      return true
    }
    let count = program.instructions.count
    if failed.isEmpty {
      let bits = (text.count + 1) * count
      guard bits <= Self.memorySizeMax else {
        if stepCount > OrderedExpression.stepCountMax { throw .tooManySteps }
        return true
      }
      failed = [UInt64](repeating: 0, count: bits / 64 + 1)
    }
    let bit = place * count + instruction
    if failed[bit >> 6] >> UInt64(bit & 63) & 1 == 1 { return false }
    failed[bit >> 6] |= 1 << UInt64(bit & 63)
    return true
  }

  /// - Returns: where the match ends; nil if there is none, with all groups as they were.
  private mutating func run(from first: Int, at start: Int) throws(RegularExpressionFault) -> Int? {
    var returns: [Return] = []
    var next = first
    var place = start
    while true {
      var isAlive = true
      switch program.instructions[next] {
      case .set(let index, let isBackward):
        let character = isBackward ? place - 1 : place
        if text.indices.contains(character), program.sets[index].contains(text[character]) {
          place += isBackward ? -1 : 1
          next += 1
        } else {
          isAlive = false
        }
      case .split(let preferred, let other):
        if try visit(next, place) {
          returns.append(.branch(other, place: place))
          next = preferred
        } else {
          isAlive = false
        }
      case .jump(let target): next = target
      case .accept: return place
      case .look(let end, let isNegated):
        // What a lookaround found is there when a way beyond it fails, too; all is set anew then.
        let before = saved
        lookDepth += 1
        let found = try run(from: next + 1, at: place) != nil
        lookDepth -= 1
        if found == isNegated { isAlive = false } else { next = end }
        if isNegated || !found { saved = before } else { note(before, in: &returns) }
      default:
        isAlive = perform(program.instructions[next], &place, &returns)
        next += 1
      }
      if !isAlive {
        guard let (instruction, back) = goBack(&returns) else { return nil }
        (next, place) = (instruction, back)
      }
    }
  }

  private mutating func perform(
    _ instruction: OrderedProgram.Instruction, _ place: inout Int, _ returns: inout [Return]
  ) -> Bool {
    switch instruction {
    case .save(let slot):
      returns.append(.restore(slot, value: saved[slot]))
      saved[slot] = place
    case .clear(let groups):
      for slot in 2 * groups.lowerBound..<2 * groups.upperBound where saved[slot] >= 0 {
        returns.append(.restore(slot, value: saved[slot]))
        saved[slot] = -1
      }
    case .mark(let mark):
      returns.append(.restoreMark(mark, value: marks[mark]))
      marks[mark] = place
    case .checkMark(let mark): return marks[mark] != place
    case .condition(let condition): return holds(condition, place)
    case .reference(let group, let isBackward):
      return skip(group, &place, isBackward: isBackward)
    default: break
    }
    return true
  }

  private func note(_ before: [Int], in returns: inout [Return]) {
    for slot in before.indices where before[slot] != saved[slot] {
      returns.append(.restore(slot, value: before[slot]))
    }
  }

  private mutating func goBack(_ returns: inout [Return]) -> (Int, place: Int)? {
    while let last = returns.popLast() {
      switch last {
      case .branch(let instruction, let place): return (instruction, place)
      case .restore(let slot, let value): saved[slot] = value
      case .restoreMark(let mark, let value): marks[mark] = value
      }
    }
    return nil
  }

  /// Takes what a group matched once more; a group that did not match is empty.
  private func skip(_ group: Int, _ place: inout Int, isBackward: Bool) -> Bool {
    let (start, end) = (saved[2 * group], saved[2 * group + 1])
    guard start >= 0, end >= start else { return true }
    let first = isBackward ? place - (end - start) : place
    guard first >= 0, first + end - start <= text.count else { return false }
    for index in 0..<end - start {
      let (a, b) = (text[start + index], text[first + index])
      guard a == b || program.ignoresCase && Self.folded(a) == Self.folded(b) else { return false }
    }
    place = isBackward ? first : first + end - start
    return true
  }

  private static func folded(_ value: UInt32) -> String {
    Unicode.Scalar(value)?.properties.lowercaseMapping ?? ""
  }

  private func isWord(_ place: Int) -> Bool {
    guard text.indices.contains(place) else { return false }
    switch text[place] {
    case 48...57, 65...90, 95, 97...122: return true
    default: return false
    }
  }

  private func holds(_ condition: RegularExpressionNode.Condition, _ place: Int) -> Bool {
    switch condition {
    case .textStart: place == 0
    case .textEnd, .lastLineEnd: place == text.count
    case .lineStart: place == 0 || OrderedParser.lineEnds.contains(text[place - 1])
    case .lineEnd: place == text.count || OrderedParser.lineEnds.contains(text[place])
    case .wordStart: !isWord(place - 1) && isWord(place)
    case .wordEnd: isWord(place - 1) && !isWord(place)
    case .wordBoundary: isWord(place - 1) != isWord(place)
    case .notWordBoundary: isWord(place - 1) == isWord(place)
    }
  }
}
