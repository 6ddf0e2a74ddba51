import EngineAPI

package let streamNames = FamilyNames(
  "stream", aliases: ["kafka", "ksql", "ksqldb"],
  fileExtensions: ["kafka", "ksql"], sharedFileExtensions: ["sql"], schemes: ["kafka"])
