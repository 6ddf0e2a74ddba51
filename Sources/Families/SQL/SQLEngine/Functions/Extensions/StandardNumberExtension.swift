import EngineAPI
import SQLSyntax

extension StandardNumber {
  static let bundle = BundledExtension(
    name: "isn", version: "1.2",
    comment: "data types for international product numbering standards",
    types: [.issn, .issn13, .upc],
    notice: "extension \"isn\" provides only the types issn, issn13 and upc, and no functions")
}
