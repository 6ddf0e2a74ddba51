/// Finds words that differ from another one in a few characters; two that change places count as
/// one change.
///
/// The automaton is in many states at once, a bit each: so much of the word is read, with so many
/// changes. It is walked over a sorted list of terms. Those that begin alike share the states of
/// their beginnings, and where no state is left all that begin so are leapt over.
///
///     word: fox      f ─ o ─ x        bits of "so many changes at most", after reading "fx":
///                                     0: none     1: after "fo", after "fox"
///
/// **Source:** Wu, Manber, "Fast Text Searching Allowing Errors"; Schulz, Mihov, "Fast String
/// Correction with Levenshtein-Automata", for walking it over a dictionary.
struct LevenshteinAutomaton {
  typealias Bits = UInt128

  /// Longer words are found as they are.
  static let lengthMax = 126

  /// After the characters read so far. In `reached[e]` a bit says that so much of the word can be
  /// read with `e` changes at most; in `swapping[e]` that a character is still to come which has
  /// changed places with the last one.
  private struct State {
    var reached: (Bits, Bits, Bits)
    var swapping: (Bits, Bits) = (0, 0)
    /// Where in the term's bytes the last character ends.
    var end = 0
  }

  /// Characters of the word.
  let count: Int
  private let word: [UInt8]
  private let distanceMax: Int
  private let beginning: [UInt8]
  /// Where in the word each character stands.
  private var places: [Unicode.Scalar: Bits] = [:]
  private var asciiPlaces = [Bits](repeating: 0, count: 128)
  private let mask: Bits
  private let allowsSwaps: Bool

  /// - Parameters:
  ///   - distance: how many changes there may be, from 0 to 2.
  ///   - prefixLength: how many characters at the beginning must be the same.
  init(_ word: [UInt8], within distance: Int, prefixLength: Int = 0, allowsSwaps: Bool = true) {
    self.allowsSwaps = allowsSwaps
    let scalars = Array(String(decoding: word, as: UTF8.self).unicodeScalars)
    self.word = word
    count = scalars.count
    distanceMax = scalars.count > Self.lengthMax ? 0 : min(max(0, distance), 2)
    beginning = Array(String(String.UnicodeScalarView(scalars.prefix(prefixLength))).utf8)
    mask = (1 << Bits(min(count, Self.lengthMax) + 1)) - 1
    for (place, scalar) in scalars.prefix(Self.lengthMax).enumerated() {
      places[scalar, default: 0] |= 1 << Bits(place)
      if scalar.value < 0x80 { asciiPlaces[Int(scalar.value)] |= 1 << Bits(place) }
    }
  }

  /// Characters of the word may be left out from the start on.
  private var start: State { State(reached: (1, 3 & mask, 7 & mask)) }

  private func next(_ state: State, _ character: Bits, end: Int) -> State {
    let (a, b, c) = state.reached
    let none = (a & character) << 1
    // Read, put in, changed, left out, changed places.
    let one =
      ((b & character) << 1 | a | a << 1 | none << 1 | (state.swapping.0 & character) << 2) & mask
    let later = allowsSwaps ? character >> 1 : 0
    // Most words may have one mistake only.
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

  /// The changes that make the word of what has been read; nil if there are too many.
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
    if byte < 0x80 { return next(state, asciiPlaces[Int(byte)], end: state.end + 1) }
    let length = min(byte >= 0xF0 ? 4 : byte >= 0xE0 ? 3 : 2, term.endIndex - start)
    let scalar = String(decoding: term[start..<start + length], as: UTF8.self).unicodeScalars.first
    return next(state, scalar.flatMap { places[$0] } ?? 0, end: state.end + length)
  }

  /// - Returns: nil if there are more changes than allowed.
  func distance(to term: [UInt8]) -> Int? {
    if distanceMax == 0 { return term == word ? 0 : nil }
    guard term.starts(with: beginning) else { return nil }
    var state = start
    while state.end < term.count, !isDead(state) { state = step(state, term[...]) }
    return state.end == term.count ? distance(state) : nil
  }

  /// The terms that are near enough, in order, with how many changes they have.
  func terms(in terms: TermIndex) -> [(term: Int, distance: Int)] {
    if distanceMax == 0 { return terms.find(word).map { [($0, 0)] } ?? [] }
    var found: [(term: Int, distance: Int)] = []
    let range = terms.terms(withPrefix: beginning)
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
      // Two terms that share a part of a character share what stands before it.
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
