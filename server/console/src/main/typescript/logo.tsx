import { Sprout } from "lucide-react";

export const Logo = () => (
    <span className="logo">
        <Sprout />
    </span>
);
