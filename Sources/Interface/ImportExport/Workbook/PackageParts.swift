import DataFormats
import EngineAPI

/// Finds the parts of an Office file by following its relationships.
///
///     _rels/.rels ─► xl/workbook.xml
///                    xl/_rels/workbook.xml.rels ─► sheets, shared strings, styles
///
/// Only the names of the `.rels` parts are fixed. Those of the others are conventions.
///
/// **Source:** ECMA-376, part 2, "Open Packaging Conventions".
struct PackageParts {
  struct Relationship {
    var id: String
    /// The last segment of the type's URI, which the transitional and strict formats share.
    var type: String
    /// The target's path from the root of the package.
    var path: String
  }

  private let archive: ZipArchive
  /// The archive's entries, by normalized name.
  private let entries: [String: ZipArchive.Entry]

  init(_ archive: ZipArchive) {
    self.archive = archive
    entries = Dictionary(archive.entries.map { (Self.key(of: $0.name), $0) }) { first, _ in first }
  }

  /// A reader for a part; nil if the package does not have it.
  func xml(at path: String) throws(EngineError) -> XMLReader? {
    guard let entry = entries[Self.key(of: path)] else { return nil }
    let xml = XMLReader(try archive.open(entry)) { reason, line in
      .file("its part \(entry.name) is damaged in line \(line): \(reason)")
    }
    let limit = RowLimit(budget: archive.budget)
    xml.checkSize = { (sizeBytes) throws(EngineError) in try limit.check(sizeBytes) }
    return xml
  }

  func contains(_ path: String) -> Bool { entries[Self.key(of: path)] != nil }

  /// - Parameter part: empty for the package itself.
  func relationships(of part: String) throws(EngineError) -> [Relationship] {
    var folder = Self.segments(of: part)
    let name = folder.popLast() ?? ""
    let path = (folder + ["_rels", "\(name).rels"]).joined(separator: "/")
    guard let xml = try xml(at: path) else { return [] }
    var found: [Relationship] = []
    while let event = try xml.next() {
      guard event == .open, let id = xml.attributeText("Id"),
        let target = xml.attributeText("Target"), xml.attributeText("TargetMode") != "External"
      else { continue }
      let type = xml.attributeText("Type")?.split(separator: "/").last.map(String.init) ?? ""
      let base = target.hasPrefix("/") ? [] : folder
      found.append(Relationship(id: id, type: type, path: (base + [target]).joined(separator: "/")))
    }
    return found
  }

  /// Part names are URIs that ignore case.
  private static func key(of path: String) -> String {
    PercentEncoding.text(of: ArraySlice(segments(of: path).joined(separator: "/").utf8))
      .lowercased()
  }

  /// Resolves `.` and `..`. Some programs on Windows separate the segments with backslashes.
  private static func segments(of path: String) -> [String] {
    var segments: [String] = []
    for segment in path.split(whereSeparator: { $0 == "/" || $0 == "\\" }) where segment != "." {
      if segment == ".." { _ = segments.popLast() } else { segments.append(String(segment)) }
    }
    return segments
  }
}
