import EngineAPI
import Testing

@testable import StreamEngine

@Suite struct AvroSchemaTests {
  /// A stored query keeps writing with the schema that an earlier release registered for it.
  @Test func `a generated schema yields its exact columns`() throws {
    let inner = QueryType.structure([.init(name: "x", type: .array(.map(.bigint)))])
    let members: [QueryType.Member] = [
      .init(name: "t", type: .timestamp), .init(name: "S", type: inner),
    ]
    let json = try JSON(parsing: AvroSchema.text(of: members))
    #expect(AvroSchema.members(ofGenerated: json) == members)
  }
}
