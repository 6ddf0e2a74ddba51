/// Finds terms within a small edit distance of a word. A transposition counts as one edit.
///
/// The automaton is a bit-parallel NFA, with one bit per state: a prefix of the word and a number
/// of edits. It runs over a sorted term dictionary. Terms with a common prefix share that prefix's
/// states, and all terms with a prefix that leaves no active state are skipped.
///
///     word: fox      f ─ o ─ x        active states by maximum edits, after reading "fx":
///                                     0: none     1: after "fo", after "fox"
///
/// **Source:** Wu, Manber, "Fast Text Searching Allowing Errors"; Schulz, Mihov, "Fast String
/// Correction with Levenshtein-Automata", for the dictionary traversal.
struct LevenshteinAutomaton {
  typealias Bits = UInt128

  /// The maximum word length for fuzzy matching. Longer words must match exactly.
  static let lengthMax = 126

  /// The active states. A bit in `reached[e]` marks a prefix of the word that matches the input
  /// with at most `e` edits. A bit in `swapping[e]` marks a transposition that awaits its second
  /// character.
  private struct State {
    var reached: (Bits, Bits, Bits)
    var swapping: (Bits, Bits) = (0, 0)
    /// The byte offset in the term after the last character read.
    var end = 0
  }

  /// The length of the word in characters.
  let count: Int
  private let word: [UInt8]
  private let distanceMax: Int
  private let requiredPrefix: [UInt8]
  /// For each character, a bit mask of its positions in the word.
  private var positionMasks: [Unicode.Scalar: Bits] = [:]
  private var asciiPositionMasks = [Bits](repeating: 0, count: 128)
  private let mask: Bits
  private let allowsTranspositions: Bool

  /// - Parameters:
  ///   - distance: the maximum number of edits, from 0 to 2.
  ///   - prefixLength: the number of leading characters that must match exactly.
  init(
    _ word: [UInt8], within distance: Int, prefixLength: Int = 0, allowsTranspositions: Bool = true
  ) {
    self.allowsTranspositions = allowsTranspositions
    let scalars = Array(String(decoding: word, as: UTF8.self).unicodeScalars)
    self.word = word
    count = scalars.count
    distanceMax = scalars.count > Self.lengthMax ? 0 : min(max(0, distance), 2)
    requiredPrefix = Array(String(String.UnicodeScalarView(scalars.prefix(prefixLength))).utf8)
    mask = (1 << Bits(min(count, Self.lengthMax) + 1)) - 1
    for (position, scalar) in scalars.prefix(Self.lengthMax).enumerated() {
      positionMasks[scalar, default: 0] |= 1 << Bits(position)
      if scalar.value < 0x80 { asciiPositionMasks[Int(scalar.value)] |= 1 << Bits(position) }
    }
  }

  /// The initial state, which allows for deleting leading characters of the word.
  private var start: State { State(reached: (1, 3 & mask, 7 & mask)) }

  private func next(_ state: State, _ character: Bits, end: Int) -> State {
    let (a, b, c) = state.reached
    let none = (a & character) << 1
    // The transitions: match, insertion, substitution, deletion and transposition.
    let one =
      ((b & character) << 1 | a | a << 1 | none << 1 | (state.swapping.0 & character) << 2) & mask
    let later = allowsTranspositions ? character >> 1 : 0
    // Fast path: most words allow only one edit.
    if distanceMax < 2 {
      return State(reached: (none & mask, one, 0), swapping: (a & later, 0), end: end)
    }
    let two =
      ((c & character) << 1 | b | b << 1 | one << 1 | (state.swapping.1 & character) << 2) & mask
    return State(reached: (none & mask, one, two), swapping: (a & later, b & later), end: end)
  }

  private func isDead(_ state: State) -> Bool {
    switch distanceMax {
    case 0: state.reached.0 == 0
    case 1: state.reached.1 == 0
    default: state.reached.2 == 0
    }
  }

  /// The edit distance between the word and the input so far; nil if it exceeds the maximum.
  private func distance(_ state: State) -> Int? {
    let last: Bits = 1 << Bits(min(count, Self.lengthMax))
    if state.reached.0 & last != 0 { return 0 }
    if distanceMax > 0, state.reached.1 & last != 0 { return 1 }
    return distanceMax > 1 && state.reached.2 & last != 0 ? 2 : nil
  }

  /// Reads the next character of a term.
  private func step(_ state: State, _ term: ArraySlice<UInt8>) -> State {
    let start = term.startIndex + state.end
    let byte = term[start]
    if byte < 0x80 { return next(state, asciiPositionMasks[Int(byte)], end: state.end + 1) }
    let length = min(byte >= 0xF0 ? 4 : byte >= 0xE0 ? 3 : 2, term.endIndex - start)
    let scalar = String(decoding: term[start..<start + length], as: UTF8.self).unicodeScalars.first
    return next(state, scalar.flatMap { positionMasks[$0] } ?? 0, end: state.end + length)
  }

  /// - Returns: nil if the edit distance exceeds the maximum.
  func distance(to term: [UInt8]) -> Int? {
    if distanceMax == 0 { return term == word ? 0 : nil }
    guard term.starts(with: requiredPrefix) else { return nil }
    var state = start
    while state.end < term.count, !isDead(state) { state = step(state, term[...]) }
    return state.end == term.count ? distance(state) : nil
  }

  /// The terms within the maximum edit distance, in dictionary order, with their distances.
  func terms(in terms: TermIndex) -> [(term: Int, distance: Int)] {
    if distanceMax == 0 { return terms.find(word).map { [($0, 0)] } ?? [] }
    var found: [(term: Int, distance: Int)] = []
    let range = terms.terms(withPrefix: requiredPrefix)
    var states = [start]
    var term = range.lowerBound
    while term < range.upperBound {
      let bytes = terms[term]
      var state = states[states.count - 1]
      while state.end < bytes.count, !isDead(state) {
        state = step(state, bytes)
        states.append(state)
      }
      if isDead(state) {
        term = terms.end(ofPrefix: state.end, from: term)
      } else {
        if let distance = distance(state) { found.append((term, distance)) }
        term += 1
      }
      guard term < range.upperBound else { break }
      let shared = Self.sharedCount(bytes, terms[term])
      // Reuse the states of the shared prefix, up to its last complete character.
      while states.count > 1, states[states.count - 1].end > shared { states.removeLast() }
    }
    return found
  }

  private static func sharedCount(_ a: ArraySlice<UInt8>, _ b: ArraySlice<UInt8>) -> Int {
    let count = min(a.count, b.count)
    for offset in 0..<count where a[a.startIndex + offset] != b[b.startIndex + offset] {
      return offset
    }
    return count
  }
}
