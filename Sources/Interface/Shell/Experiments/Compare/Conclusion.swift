import EngineAPI

/// The sentence under a comparison, which says how the sides differ.
struct Conclusion {
  /// Two lines of a terminal with 80 columns.
  private static let lengthMax = 140
  /// Shorter settings are not abbreviated.
  private static let nameLengthMax = 24

  let settings: [String]
  let verdicts: [ComparisonVerdict]

  /// The sides with the fewest kinds of anomaly come first. Minor points go until the rest fits.
  /// - Returns: nil if no side stands out.
  func text(caveats: [String]) -> String? {
    let names = Self.names(of: settings).map { $0.contains(";") ? "\"\($0)\"" : $0 }
    let sides = verdicts.map { TradeOff($0, among: verdicts) }.enumerated()
      .sorted { $0.element.anomalyCount < $1.element.anomalyCount }
    func clauses(countMax: Int, names: [String]) -> [String] {
      var groups: [(names: [String], text: String)] = []
      for (position, side) in sides {
        guard let text = side.text(countMax: countMax) else { continue }
        let name = names[position]
        guard let index = groups.firstIndex(where: { $0.text == text }) else {
          groups.append(([name], text))
          continue
        }
        groups[index].names.append(name)
      }
      return groups.map { names, text in
        if names.count == sides.count { return "each side \(text)" }
        return "\(names.inProse) \(names.count > 1 ? text.replacing("was ", with: "were ") : text)"
      }
    }
    guard !clauses(countMax: 1, names: names).isEmpty else { return nil }
    let positions = names.enumerated().map { $1.count > Self.nameLengthMax ? "side \($0 + 1)" : $1 }
    let forms =
      [4, 3, 2, 1].map { clauses(countMax: $0, names: names) + caveats }
      + [clauses(countMax: 1, names: names)]
      + [names, positions].map { clauses(countMax: 0, names: $0) }
    let texts = forms.map { $0.joined(separator: "; ") }
    return texts.first { $0.count <= Self.lengthMax } ?? texts.last
  }

  /// Names for the sides, without the parts of long settings that all of them share.
  static func names(of settings: [String]) -> [String] {
    guard settings.contains(where: { $0.count > nameLengthMax }) else { return settings }
    let parts = settings.map { $0.split(separator: ";").map { String($0).trimmed } }
    let words = parts.map { $0.flatMap { $0.split(separator: " ") } }
    func isSharedOption(_ word: Substring) -> Bool {
      word.wholeMatch(of: /\w+[=:][\w,.]+/) != nil && words.allSatisfy { $0.contains(word) }
    }
    let own = parts.map { $0.filter { part in !parts.allSatisfy { $0.contains(part) } } }
    // Without an option of its own, a shortened setting would read like the default.
    let dropsOptions = own.allSatisfy { parts in
      parts.joined(separator: " ").split(separator: " ").dropFirst().contains {
        !isSharedOption($0)
      }
    }
    let names = zip(own, settings).map { parts, setting in
      let kept = parts.map { part in
        part.split(separator: " ").filter { !dropsOptions || !isSharedOption($0) }
      }
      let name = kept.filter { !$0.isEmpty }.map { $0.joined(separator: " ") }
      return name.isEmpty ? setting : name.joined(separator: "; ")
    }
    return Set(names).count == Set(settings).count ? names : settings
  }
}
