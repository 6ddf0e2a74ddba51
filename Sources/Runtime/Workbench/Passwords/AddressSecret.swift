/// Finds and removes passwords and API keys in server URLs, so that no file stores them.
package enum AddressSecret {
  /// The endings of the names of secret options, such as `sslpassword`.
  private static let optionSuffixes = ["password", "apikey", "api_key"]

  package static func isIn(_ text: String) -> Bool { removed(from: text) != text }

  /// Removes the secrets from all addresses in `text`. They still work if an environment variable
  /// supplies the password.
  package static func removed(from text: String) -> String {
    guard text.utf8.contains(UInt8(ascii: "/")) else { return text }
    return text.split(separator: " ", omittingEmptySubsequences: false).map(removed(fromWord:))
      .joined(separator: " ")
  }

  /// The index after `://`; nil if the word is not an address.
  package static func start(in word: Substring) -> Substring.Index? {
    let colon = word.indices.first { word[$0...].hasPrefix("://") }
    return colon.map { word.index($0, offsetBy: 3) }
  }

  private static func removed(fromWord word: Substring) -> String {
    guard let start = start(in: word) else { return String(word) }
    var rest = String(word[start...])
    let authority = rest.prefix { $0 != "/" && $0 != "?" }
    // After a port, `@` introduces a copy name. Otherwise, the slash may be part of the password.
    let hasPort = Int(authority.split(separator: ":").last ?? "") != nil
    let at = authority.lastIndex(of: "@") ?? (hasPort ? nil : rest.lastIndex(of: "@"))
    if let at, let colon = authority.firstIndex(of: ":"), colon < at {
      rest.removeSubrange(colon..<at)
    }
    let parts = rest.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2 else { return word[..<start] + rest }
    let options = parts[1].split(separator: "&", omittingEmptySubsequences: false)
      .compactMap(removed(fromOption:))
    return word[..<start] + parts[0] + (options.isEmpty ? "" : "?" + options.joined(separator: "&"))
  }

  /// A semicolon separates options in some schemes and may be part of a secret in others, so
  /// everything from the first secret on is removed.
  private static func removed(fromOption option: Substring) -> String? {
    let kept = option.split(separator: ";", omittingEmptySubsequences: false).prefix { part in
      !optionSuffixes.contains(where: part.prefix { $0 != "=" }.lowercased().hasSuffix)
    }
    return kept.isEmpty ? nil : kept.joined(separator: ";")
  }
}
