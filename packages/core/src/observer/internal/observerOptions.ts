import * as Field from "../../options/Field.ts"
import * as NodeName from "../../nodes/NodeName.ts"
import { options } from "../../cluster/internal/options/clusterOptions.ts"

const { allowPlaintext, cluster, cookie, cookieFile, security } = options.fields

/** All options of `Observer.make`. */
export const observerOptions = Field.struct({
  cluster,
  cookie,
  cookieFile: Field.nullAsAbsent(
    Field.text({
      description: cookieFile.about.description,
      otherwise: "`~/.gc.cookie`, although an observer never creates that file",
      expected: cookieFile.expected
    })
  ),
  security,
  allowPlaintext,
  name: Field.text({
    description: "The name that the observer appears under in the logs of the nodes.",
    otherwise: "`observer-` followed by 8 hex digits, at this machine's first address",
    expected: "basename@host, for example watch@10.0.0.7",
    read: NodeName.parse
  })
})
