import EngineAPI

package let wideColumnNames = FamilyNames(
  "cql", aliases: ["cassandra"], clientNames: ["cqlsh"],
  fileExtensions: ["cql"], sharedFileExtensions: ["sql"], schemes: ["cassandra"])
