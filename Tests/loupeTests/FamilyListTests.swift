import EngineAPI
import Foundation
import Server
import Testing

@testable import loupe

/// The list of families, which is generated from Package.swift.
@Suite struct FamilyListTests {
  @Test func `sessions start in kv, and ports are listed in a fixed order`() {
    #expect(loupe.families.map(\.name).prefix(3) == ["kv", "sql", "doc"])
    #expect(services.map(\.port) == [5432, 27017, 6379, 9042, 7687, 9200, 9092, 5672])
    #expect(omittedFamilies.isEmpty)
  }

  @Test func `no two families share a name, an extension or a scheme`() {
    let names = loupe.families.map(\.names)
    for words in [
      names.flatMap { [$0.name] + $0.aliases }, names.flatMap(\.fileExtensions),
      names.flatMap(\.schemes),
    ] {
      #expect(Set(words).count == words.count, "\(words)")
    }
  }

  @Test func `an omitted family is represented by its names`() throws {
    let root = URL(filePath: #filePath).appending(path: "../../..").standardized
    let output = URL.temporaryDirectory.appending(path: "loupe-families-\(UUID()).swift")
    defer { try? FileManager.default.removeItem(at: output) }
    let omitted = ["Graph", "Queue"].map {
      root.appending(path: "Sources/Families/\($0)/\($0)Engine/\($0)Names.swift").path
    }
    try Process.run(
      root.appending(path: "Scripts/list-families"),
      arguments: [output.path, "SQL KeyValue"] + omitted
    ).waitUntilExit()
    let source = try String(contentsOf: output, encoding: .utf8)
    #expect(source.contains("[Family] = [\n  sqlFamily,\n  keyValueFamily,\n]"))
    #expect(source.contains("[FamilyNames] = [\n  graphNames,\n  queueNames,\n]"))
    #expect(source.contains("\"cypher\"") && !source.contains("import Graph"))
  }
}
