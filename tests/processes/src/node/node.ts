/** A node process of this commit. */
import { serve } from "./serve.ts"

serve()
