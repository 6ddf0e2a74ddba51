import CLua

/// The arguments of a command called by a script. Strings are not copied.
struct ScriptWords {
  private var words: UnsafeMutablePointer<Word>
  private var capacity = 32
  /// Storage for numeric arguments formatted as text.
  private var digits = ScriptBytes()

  init() { words = .allocate(capacity: capacity) }

  mutating func destroy() {
    words.deallocate()
    digits.bytes?.deallocate()
  }

  /// - Returns: nil if an argument is neither a string nor a number.
  mutating func read(_ arguments: ScriptReader) -> Words? {
    var reader = arguments
    var count = 0
    // A call with an invalid argument leaves its numbers behind.
    digits.count = 0
    offsets.removeAll(keepingCapacity: true)
    while !reader.isAtEnd {
      if count == capacity { grow() }
      switch reader.next() {
      case .string(let word): words[count] = word
      // `digits` may be reallocated, so the pointer is set after all arguments are read.
      case .number(let number):
        guard let range = append(number) else { return nil }
        words[count] = Word(start: nil, count: 0)
        offsets.append((count, range))
      default: return nil
      }
      count += 1
    }
    for (index, range) in offsets {
      assert(index < count && words[index].isEmpty, "a number replaces only its own placeholder")
      words[index] = Word(start: digits.bytes + range.lowerBound, count: range.count)
    }
    return Words(start: words, count: count)
  }

  private var offsets: [(Int, Range<Int>)] = []

  private mutating func append(_ number: Double) -> Range<Int>? {
    let start = digits.count
    digits.append(text: NumberText.text(number))
    return digits.isTruncated ? nil : start..<digits.count
  }

  private mutating func grow() {
    let grown = UnsafeMutablePointer<Word>.allocate(capacity: capacity * 2)
    grown.update(from: words, count: capacity)
    words.deallocate()
    words = grown
    capacity *= 2
  }
}
