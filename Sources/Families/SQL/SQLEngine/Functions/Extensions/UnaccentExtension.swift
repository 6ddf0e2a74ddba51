import TextAnalysis

/// unaccent: removes diacritics from letters.
enum UnaccentExtension {
  static let bundle = BundledExtension(
    name: "unaccent", version: "1.1",
    comment: "text search dictionary that removes accents",
    functions: [
      function("unaccent(text) text", .stable) { a, _ in
        .text(Folding.withoutDiacritics(a[0].bytes))
      },
      function("unaccent(regdictionary, text) text", .stable) { a, _ in
        .text(Folding.withoutDiacritics(a[1].bytes))
      },
    ])
}
